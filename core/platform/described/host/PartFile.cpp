// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/described/host/PartFile.h"

#include "core/base/MoveIntoPlace.h"
#include "core/os/Os.h"

#include <QDir>

namespace quorate::platform::described {
namespace {

Error notBase64(const QString& path)
{
    return makeError(
        ErrorKind::Validation, QStringLiteral("not-base64"),
        Text::tr("The download for %1 is incomplete or is not valid base64").arg(path));
}

} // namespace

PartFile::PartFile(const QString& path)
    : m_path(path)
    , m_file(path + QLatin1String(".part"))
{}

PartFile::~PartFile()
{
    if (!m_isCommitted) {
        m_file.remove();
    }
}

Error PartFile::unwritable() const
{
    return makeError(ErrorKind::Storage, QStringLiteral("cannot-write"),
                     Text::tr("Cannot write %1: %2").arg(m_path, m_file.errorString()),
                     Text::tr("Check the free disk space and the folder's permissions"));
}

Result<void> PartFile::append(const QByteArray& bytes)
{
    if (!m_file.isOpen()) {
        QDir().mkpath(QFileInfo(m_path).path()); // if this fails, so does opening the file
        m_file.remove();
        if (!m_file.open(QIODevice::WriteOnly | QIODevice::NewOnly,
                         QFile::ReadOwner | QFile::WriteOwner)) {
            return fail(unwritable());
        }
    }
    if (m_file.write(bytes) != bytes.size()) {
        return fail(unwritable());
    }
    m_hash.addData(bytes);
    m_size += bytes.size();
    return {};
}

Result<void> PartFile::appendBase64(const QByteArray& text)
{
    m_undecoded += text;
    m_undecoded.removeIf([](char c) { return c == '"' || c == ' ' || c == '\r' || c == '\n'; });
    const qsizetype whole = m_undecoded.size() - m_undecoded.size() % 4;
    const auto bytes = QByteArray::fromBase64Encoding(m_undecoded.left(whole),
                                                      QByteArray::AbortOnBase64DecodingErrors);
    m_undecoded.remove(0, whole);
    return bytes ? append(*bytes) : fail(notBase64(m_path));
}

Result<void> PartFile::commit()
{
    if (!m_undecoded.isEmpty()) {
        return fail(notBase64(m_path));
    }
    m_isCommitted =
        m_file.flush() && os::syncFile(m_file.handle()) && moveIntoPlace(m_file, m_path);
    return m_isCommitted ? Result<void>() : fail(unwritable());
}

} // namespace quorate::platform::described
