/// The gate: plans changes, checks them against all rules, and decides whether they may happen.
///
/// Pure: the same request in the same context always has the same result.
///
/// Each part of the module adds its entry points.
public enum Gate {}
