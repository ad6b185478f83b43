import Gate
import InterlockAPI

/// Money for one hour, of which some parts may have no price.
package struct Amount: Sendable, Hashable {
    /// The sum of the known parts.
    package var known: Money
    /// If not, the true amount is at least `known`.
    package var isWhole: Bool

    package static let zero: Amount = Amount(.zero, isWhole: true)
    package static let unknown: Amount = Amount(.zero, isWhole: false)

    package init(_ known: Money, isWhole: Bool) {
        self.known = known
        self.isWhole = isWhole
    }

    /// Nil is unknown.
    package init(_ money: Money?) { self.init(money ?? .zero, isWhole: money != nil) }

    package static func + (left: Amount, right: Amount) -> Amount {
        Amount(left.known + right.known, isWhole: left.isWhole && right.isWhole)
    }
}

/// Some GPUs, and their part of the price of their nodes.
package struct GPUShare: Sendable, Hashable {
    /// `Accelerators.unitsPerGPU` are one GPU.
    package var parts: Int = 0
    package var hourly: Amount = .zero
    /// If not, there are at least `parts`.
    package var isCounted: Bool = true

    static let unknown: GPUShare = GPUShare(parts: 0, hourly: .unknown, isCounted: false)

    /// Rounded to hundredths.
    package var gpus: Double { (Double(parts) * 100 / Double(Accelerators.unitsPerGPU)).rounded() / 100 }

    package static func + (left: GPUShare, right: GPUShare) -> GPUShare {
        GPUShare(
            parts: left.parts + right.parts, hourly: left.hourly + right.hourly,
            isCounted: left.isCounted && right.isCounted)
    }
}

/// What the pods of one namespace ask for.
package struct NamespaceUse: Sendable, Hashable {
    package var name: String
    /// Those that have a node.
    package var pods: Int = 0
    package var share: GPUShare = GPUShare()
    /// Those that ask for accelerators, and have no node yet.
    package var waitingPods: Int = 0
}
