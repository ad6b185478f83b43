import CDataFiles
import InterlockAPI
import JSON
import KubeCore
import Synchronization
import Text
import YAML

/// The definitions of all workload kinds: the built-in ones, and those of policies, which replace them.
package struct WorkloadKinds: Sendable {
    /// Several entries for a kind differ from each other.
    private var declared: [TargetKind: [(policy: String, kind: CompiledWorkloadKind)]] = [:]

    package static let builtIn: WorkloadKinds = WorkloadKinds([])

    init(_ policies: [CompiledPolicy]) {
        for policy in policies {
            for kind in policy.workloadKinds
            where declared[kind.definition.kind]?.contains(where: { $0.kind.definition == kind.definition }) != true {
                declared[kind.definition.kind, default: []].append((policy.name, kind))
            }
        }
    }

    /// Nil for a kind without a definition.
    package subscript(kind: TargetKind) -> CompiledWorkloadKind? {
        if let own = declared[kind]?.first { return own.kind }
        guard let definition = Self.definitions[kind] else { return nil }
        // Compiled on first use, because most commands meet one kind or none.
        return Self.compiled.withLock { compiled in
            let known = compiled[kind] ?? CompiledWorkloadKind(definition, at: kind.rawValue)
            compiled[kind] = known
            return known
        }
    }

    /// The kinds that have a definition, sorted by name.
    package var definedKinds: [TargetKind] {
        Set(Self.definitions.keys).union(declared.keys).sorted { $0.rawValue < $1.rawValue }
    }

    /// The kinds whose definitions say what their objects scale, sorted by name.
    package var autoscalerKinds: [TargetKind] {
        let own = declared.filter { $0.value.contains { $0.kind.autoscaler != nil } }
        return Set(Self.definitions.filter { $0.value.autoscaler != nil }.keys).union(own.keys)
            .sorted { $0.rawValue < $1.rawValue }
    }

    /// Whether objects of the kind run pods, or may. That includes every kind without a definition.
    package func mayRunPods(_ kind: TargetKind) -> Bool {
        !kind.isOwn && kind != .configMap && kind != .node && !ProtectedKinds.hasSecrets(kind)
            && !ProtectedKinds.isOpenable(kind) && kind != .grant && self[kind]?.isFree != true
    }

    /// Why nothing is known about the pods of a kind, and what to do; nil if it has a usable definition.
    package func problem(with kind: TargetKind) -> String? {
        guard let definition = self[kind] else {
            return
                "\(kind.rawValue) has no definition; an administrator can add one to spec.workloadKinds of a GuardPolicy"
        }
        let policies = declared[kind]?.map(\.policy) ?? []
        if policies.count > 1 {
            return
                "policies \(policies.joined(separator: " and ")) define \(kind.rawValue) differently; keep one definition"
        }
        return definition.problems.first.map { "its definition in policy \(policies.first ?? "") has an error: \($0)" }
    }

    // MARK: Built-in definitions

    private static let compiled: Mutex<[TargetKind: CompiledWorkloadKind]> = Mutex([:])

    static let definitions: [TargetKind: WorkloadKind] = {
        do {
            let all = try [il_workloads_kubernetes(), il_workloads_operators()].flatMap { file in
                try YAMLParser.documents(in: Array(String(embedded: file).utf8), source: "workloads")
                    .flatMap { try [WorkloadKind](json: $0.value) }
            }
            return Dictionary(uniqueKeysWithValues: all.map { ($0.kind, $0) })
        } catch {
            preconditionFailure("the built-in workload kinds cannot be read: \(error)")
        }
    }()
}
