/// What a total adds up.
enum Measure: Hashable, Sendable {
    /// In millionths of the prices' currency, per hour.
    case cost
    /// The part of the cost that ends when autoscaled pools are closed.
    case closable
    /// The closable cost of each pool, multiplied by the seconds that closing the pool takes.
    case closing
    case count(PoolCount)
}
