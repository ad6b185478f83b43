/// Stands for one state of a large value. A cache keeps it instead of the value, and compares it by identity.
final class Revision: Sendable {}
