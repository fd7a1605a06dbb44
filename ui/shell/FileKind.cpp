// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/FileKind.h"

#include "core/base/PlainFile.h"
#include "core/base/TextDecoder.h"
#include "core/certificate/Read.h"
#include "core/domain/ClusterFile.h"

namespace quorate::ui {
namespace {

/// Detects DER, or a PEM marker at the start of a line, where JSON and YAML never have one.
bool isCertificate(const QByteArray& begin)
{
    constexpr char kSequence = 0x30;
    const bool isDer = begin.size() > 1 && begin.at(0) == kSequence && uchar(begin.at(1)) >= 0x80;
    return isDer || begin.startsWith("-----BEGIN ") || begin.contains("\n-----BEGIN ");
}

} // namespace

FileKind fileKindOf(const QString& path)
{
    constexpr qint64 kLooked = 4096;
    QFile file(path);
    if (!openPlainFile(file)) {
        return FileKind::Cluster;
    }
    const QByteArray begin = file.read(kLooked);
    if (file.size() <= certificate::ReadLimits::kBytesMax && isCertificate(begin)) {
        return FileKind::Certificate;
    }
    const QString text = TextDecoder(begin).decode(begin);
    if (text.contains(u"\nhash:") && text.contains(u"\nprocedure:")) {
        return FileKind::Plan;
    }
    const bool isText = file.size() <= ClusterFile::kBytesMax && !text.contains(QChar::Null);
    return isText ? FileKind::Cluster : FileKind::Package;
}

} // namespace quorate::ui
