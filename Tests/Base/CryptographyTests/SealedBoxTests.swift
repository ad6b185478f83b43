import Cryptography
import Testing

@Suite("Sealed boxes")
struct SealedBoxTests {
    @Test("only the key opens a box, and only if no byte has changed", arguments: [0, 1, 100])
    func opens(length: Int) throws {
        let (key, plain) = (SealedBox.newKey(), [UInt8](repeating: 7, count: length))
        let box = try #require(SealedBox.seal(plain, key: key))
        #expect(SealedBox.open(box, key: key) == plain)
        #expect(SealedBox.seal(plain, key: key) != box)
        #expect(SealedBox.open(box, key: SealedBox.newKey()) == nil)
        #expect(SealedBox.open(box, key: [1]) == nil)
        for index in box.indices {
            var changed = box
            changed[index] ^= 1
            #expect(SealedBox.open(changed, key: key) == nil)
            #expect(SealedBox.open(Array(box.prefix(index)), key: key) == nil)
        }
    }
}
