import Cryptography
import SSHSignature
import Testing

/// Points of edwards25519 for which anybody can forge signatures.
@Suite struct LowOrderTests {
    /// y in little-endian, without the sign of x: order 1, 2, 4 and 8, then 0 and 1 as they are not to be written.
    static let points: [[UInt8]] = [
        [1] + [UInt8](repeating: 0, count: 31),
        [0xEC] + [UInt8](repeating: 0xFF, count: 30) + [0x7F],
        [UInt8](repeating: 0, count: 32),
        [
            0x26, 0xE8, 0x95, 0x8F, 0xC2, 0xB2, 0x27, 0xB0, 0x45, 0xC3, 0xF4, 0x89, 0xF2, 0xEF, 0x98, 0xF0,
            0xD5, 0xDF, 0xAC, 0x05, 0xD3, 0xC6, 0x33, 0x39, 0xB1, 0x38, 0x02, 0x88, 0x6D, 0x53, 0xFC, 0x05,
        ],
        [
            0xC7, 0x17, 0x6A, 0x70, 0x3D, 0x4D, 0xD8, 0x4F, 0xBA, 0x3C, 0x0B, 0x76, 0x0D, 0x10, 0x67, 0x0F,
            0x2A, 0x20, 0x53, 0xFA, 0x2C, 0x39, 0xCC, 0xC6, 0x4E, 0xC7, 0xFD, 0x77, 0x92, 0xAC, 0x03, 0x7A,
        ],
        [0xED] + [UInt8](repeating: 0xFF, count: 30) + [0x7F],
        [0xEE] + [UInt8](repeating: 0xFF, count: 30) + [0x7F],
    ]

    /// R is the point of order 1 and S is 0: a valid signature for a key whose order divides the hash.
    private static let forged: [UInt8] = [1] + [UInt8](repeating: 0, count: 63)

    @Test(
        "the library accepts a forged signature for a point of low order, so such keys are rejected",
        arguments: points.prefix(5))
    func forges(_ point: [UInt8]) throws {
        let key = try VerificationKey(ed25519: point)
        #expect((0..<200).contains { key.isValid(Self.forged, for: [UInt8($0)]) })
    }

    @Test(
        "a point of low order is rejected as a key, whatever the sign of x", arguments: points,
        [0x00, 0x80] as [UInt8])
    func refuses(_ point: [UInt8], _ sign: UInt8) throws {
        var bytes = point
        bytes[31] |= sign
        for kind in [PublicKey.Kind.ed25519, .skEd25519] {
            let application = kind == .ed25519 ? [] : Wire.string("ssh:")
            let blob = Wire.string(kind.rawValue) + Wire.string(bytes) + application
            let error = #expect(throws: SSHSignatureError.self) {
                try PublicKey(openSSH: "\(kind.rawValue) \(Wire.base64(blob))")
            }
            #expect(error?.description.contains("low order") == true)
        }
    }

    @Test("the largest y below the prime but one, and its neighbour, are read")
    func acceptsNeighbours() throws {
        for first in [0xEB, 0xEA] as [UInt8] {
            let bytes = [first] + [UInt8](repeating: 0xFF, count: 30) + [0x7F]
            let blob = Wire.string("ssh-ed25519") + Wire.string(bytes)
            let line = "ssh-ed25519 \(Wire.base64(blob))"
            let key = try PublicKey(openSSH: line)
            #expect(key.kind == .ed25519 && key.openSSH == line)
        }
    }
}
