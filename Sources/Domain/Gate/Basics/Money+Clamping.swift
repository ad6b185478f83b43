import InterlockAPI

extension Money {
    /// The nearest amount in range.
    init(clamping millionths: Int128) {
        self.init(millionths: Int64(clamping: millionths))
    }
}
