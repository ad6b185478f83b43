import JSON
import Machines

/// Reads a plan: first its header, then its resources, then their meaning.
struct PlanReader {
    private let json: JSONValue
    private let header: PlanHeader

    /// More than any state that Terraform can process.
    static let maximumResources = 200_000

    init(_ json: JSONValue) throws(TerraformError) {
        guard json.isNested(atMost: PlanText.maximumDepth) else {
            throw TerraformError(.tooLarge, "the plan nests deeper than \(PlanText.maximumDepth) levels")
        }
        self.json = json
        header = try PlanHeader(json)
    }

    func plan(limits: PlanLimits) throws(TerraformError) -> TerraformPlan {
        let records = try entries("resource_changes").map { record throws(TerraformError) in
            try ResourceRecord(record, in: "resource_changes")
        }
        guard records.count(where: { $0.operation != .noOp && $0.operation != .read }) <= limits.maximumChanges else {
            throw .tooMany("resource changes", limit: limits.maximumChanges)
        }
        let inventory = Inventory(records: records, document: json)
        return TerraformPlan(
            formatVersion: header.formatVersion, terraformVersion: header.terraformVersion,
            hasConfiguration: inventory.configuration.isPresent,
            changes: try PlanMeaning(inventory).changes(limits: limits),
            drift: try entries("resource_drift").map { record throws(TerraformError) in
                DriftedResource(try ResourceRecord(record, in: "resource_drift"))
            }.filter { $0.operation != .update || !$0.attributes.isEmpty },
            deferred: try entries("deferred_changes").map { record throws(TerraformError) in
                try DeferredResource(record)
            },
            actions: try entries("action_invocations").map { action throws(TerraformError) in
                guard let address = action["address"]?.stringValue else {
                    throw TerraformError(.malformed, "an entry of action_invocations has no address")
                }
                return address.printable()
            })
    }

    private func entries(_ name: String) throws(TerraformError) -> [JSONValue] {
        switch json[name] {
        case nil, .null: return []
        case .array(let records):
            guard records.count <= Self.maximumResources else {
                throw TerraformError(
                    .tooLarge,
                    "\(name) has \(records.count) entries, more than the maximum of \(Self.maximumResources)")
            }
            return records
        case let other?: throw TerraformError(.malformed, "\(name) is a \(other.typeName), not an array")
        }
    }
}

extension DriftedResource {
    fileprivate init(_ record: ResourceRecord) {
        let before = record.before?.value.objectValue ?? [:]
        let after = record.after?.value.objectValue ?? [:]
        let names = Set(before.keys).union(after.keys)
        self.init(
            address: record.address.printable(), type: record.type.printable(), operation: record.operation,
            attributes: names.filter { (before[$0] ?? .null).differs(from: after[$0] ?? .null) }.sorted()
                .map { $0.printable() })
    }
}

extension DeferredResource {
    fileprivate init(_ json: JSONValue) throws(TerraformError) {
        guard let change = json["resource_change"] else {
            throw TerraformError(.malformed, "an entry of deferred_changes has no resource_change")
        }
        let record = try ResourceRecord(change, in: "deferred_changes")
        self.init(
            address: record.address.printable(), type: record.type.printable(), operation: record.operation,
            reason: json["reason"]?.stringValue?.printable() ?? "unknown")
    }
}

extension JSONValue {
    private var isNothing: Bool {
        switch self {
        case .null: true
        case .array(let elements): elements.isEmpty
        case .object(let object): object.isEmpty
        case .bool, .integer, .double, .string: false
        }
    }

    /// Whether the value changed. An empty list and null are equal, because providers read one as the other. Recursion
    /// is limited by the depth of the document.
    fileprivate func differs(from other: JSONValue) -> Bool {
        if isNothing, other.isNothing { return false }
        switch (self, other) {
        case (.array(let old), .array(let new)):
            return old.count != new.count || zip(old, new).contains { $0.differs(from: $1) }
        case (.object(let old), .object(let new)):
            return Set(old.keys).union(new.keys).contains { (old[$0] ?? .null).differs(from: new[$0] ?? .null) }
        default: return self != other
        }
    }

    /// Whether arrays and objects are nested at most `depth` levels. The recursion stops there.
    fileprivate func isNested(atMost depth: Int) -> Bool {
        switch self {
        case .array(let elements): depth > 0 && elements.allSatisfy { $0.isNested(atMost: depth - 1) }
        case .object(let object): depth > 0 && object.allSatisfy { $0.value.isNested(atMost: depth - 1) }
        case .null, .bool, .integer, .double, .string: true
        }
    }
}
