import CZlib

/// Why the body of a request cannot be decompressed.
public enum CompressionError: Error, Sendable, Hashable {
    /// The server knows only gzip and deflate.
    case unknownEncoding(String)
    case tooLarge(limit: Int)
    case damaged
}

extension HTTPServer.Request {
    /// The body without the compression that `Content-Encoding` names.
    ///
    /// - Parameter limit: in bytes, because a small body can become a very large one.
    public func decompressedBody(limit: Int) throws(CompressionError) -> [UInt8] {
        let encoding = (headers["Content-Encoding"] ?? "").lowercased()
        switch encoding {
        case "", "identity": return body
        case "gzip", "x-gzip", "deflate": return try Gzip.inflated(body, limit: limit)
        default: throw .unknownEncoding(encoding)
        }
    }

}

/// Reads the formats gzip and deflate.
package enum Gzip {
    package static func inflated(_ bytes: [UInt8], limit: Int) throws(CompressionError) -> [UInt8] {
        var stream = z_stream()
        guard interlock_inflate_init(&stream) == Z_OK else { throw .damaged }
        defer { inflateEnd(&stream) }
        var input = bytes
        var output: [UInt8] = []
        var chunk = [UInt8](repeating: 0, count: 64 << 10)
        var (result, used) = (Z_OK, 0)
        repeat {
            let written = input.withUnsafeMutableBufferPointer { input in
                chunk.withUnsafeMutableBufferPointer { chunk in
                    // zlib counts in 32 bits.
                    stream.avail_in = UInt32(clamping: input.count - used)
                    stream.next_in = input.baseAddress.map { $0 + used }
                    stream.avail_out = UInt32(chunk.count)
                    stream.next_out = chunk.baseAddress
                    let offered = stream.avail_in
                    result = inflate(&stream, Z_NO_FLUSH)
                    used += Int(offered - stream.avail_in)
                    return chunk.count - Int(stream.avail_out)
                }
            }
            guard output.count + written <= limit else { throw .tooLarge(limit: limit) }
            output += chunk[..<written]
            // At the end of the input without the end of the stream, zlib answers Z_BUF_ERROR.
            guard result == Z_OK || result == Z_STREAM_END else { throw .damaged }
        } while result == Z_OK
        guard used == bytes.count else { throw .damaged }
        return output
    }
}
