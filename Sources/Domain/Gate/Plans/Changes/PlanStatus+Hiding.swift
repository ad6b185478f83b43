import InterlockAPI
import JSON

extension PlanStatus {
    /// Replaces the values that a task must not show. The digests stay, so a reader of the target can check what it has.
    package mutating func hideValues(of request: ChangeRequest) {
        for (index, change) in zip(changes.indices, request.changes) where changes[index].hasForeignTarget {
            let hidden = HiddenValues(of: change, in: request)
            var planned = changes[index]
            let listed = planned.differences.count - (planned.omitted == nil ? 0 : 1)
            for (place, whole) in zip(0..<listed, DecodedChange(change).differences) {
                planned.differences[place] = hidden.hiding(planned.differences[place], whole: whole)
            }
            guard change.direct == nil else {
                if request.seals(change) { planned.uid = planned.uid.map(WithheldUID.digest) }
                changes[index] = planned
                continue
            }
            var remainder = planned.remainder ?? ChangeRemainder()
            let further = remainder.differences.count
            remainder.differences.removeAll { field in
                field.to.map { hidden.hides(new: $0, at: OpenFields.steps(of: field.path)) } == true
                    && !field.path.hasSuffix("/[order]")
            }
            let isAnyHidden = planned.differences.contains { $0.isToHidden == true }
            remainder.missing = max(remainder.missing + further - remainder.differences.count, isAnyHidden ? 1 : 0)
            if remainder != ChangeRemainder() { planned.remainder = remainder }
            changes[index] = planned
        }
    }
}

extension ChangeRequest {
    fileprivate func seals(_ change: TargetChange) -> Bool {
        task?[path: "spec", "writes"]?.arrayValue?.contains {
            $0["name"] == .string(change.name) && $0["sealed"] != nil
        } == true
    }
}
