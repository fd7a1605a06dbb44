// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/metering/Gunzip.h"

#include <zlib.h>

namespace quorate::metering {

Error overExpansion()
{
    return makeError(ErrorKind::Validation, QStringLiteral("file-too-large"),
                     Text::tr("The file expands to more than 250 times its size"),
                     Text::tr("Check that it is the right file, and import it as plain text"));
}

Gunzip::Gunzip(QIODevice& device)
    : m_device(device)
    , m_stream(std::make_unique<z_stream>())
{
    constexpr int kGzipOnly = 16 + MAX_WBITS;
    // If this fails, so does `inflate`.
    inflateInit2_(m_stream.get(), kGzipOnly, ZLIB_VERSION, int(sizeof(z_stream)));
}

Gunzip::~Gunzip() { inflateEnd(m_stream.get()); }

Result<QByteArray> Gunzip::next(qint64 size)
{
    constexpr qint64 kInputBytes = 65'536;
    QByteArray piece(size, Qt::Uninitialized);
    z_stream& stream = *m_stream;
    stream.next_out = reinterpret_cast<Bytef*>(piece.data());
    stream.avail_out = uInt(size);
    while (stream.avail_out > 0) {
        if (stream.avail_in == 0) {
            m_input = m_device.read(kInputBytes);
            m_packed += m_input.size();
            stream.next_in = reinterpret_cast<Bytef*>(m_input.data());
            stream.avail_in = uInt(m_input.size());
        }
        if (m_isWhole && stream.avail_in == 0) {
            break;
        }
        if (m_isWhole && *stream.next_in == 0) { // tapes and dd pad to a full block
            ++stream.next_in;
            --stream.avail_in;
            continue;
        }
        const int outcome = inflate(&stream, Z_NO_FLUSH);
        m_isWhole = outcome == Z_STREAM_END;
        if (m_isWhole) {
            inflateReset(&stream); // `gzip >> file` appends members
        } else if (outcome != Z_OK) {
            return fail(ErrorKind::Validation, QStringLiteral("damaged-file"),
                        Text::tr("The gzip file is damaged or incomplete"),
                        Text::tr("Copy the file again from its source"));
        }
    }
    piece.chop(stream.avail_out);
    m_total += piece.size();
    if (expandsTooMuch(m_packed - stream.avail_in, m_total)) {
        return fail(overExpansion());
    }
    if (m_total > kBytesMax) {
        return fail(ErrorKind::Validation, QStringLiteral("file-too-large"),
                    Text::tr("The gzip file expands to more than 4 GiB"),
                    Text::tr("Decompress the file, then import it"));
    }
    return piece;
}

} // namespace quorate::metering
