import InterlockAPI

extension PriceTable {
    /// The GPUs of an instance type. All PriceBooks that list it must agree.
    public func facts(of instanceType: String) -> Result<InstanceTypeFacts, PriceProblem> {
        guard let all = facts[instanceType], var answer = all.first else {
            let place =
                switch books.count {
                case 0: "create a PriceBook with it"
                case 1: "add it to PriceBook \(books[0])"
                default: "add it to one of the PriceBooks \(books.joined(separator: ", "))"
                }
            return .failure(
                PriceProblem(
                    message:
                        "no PriceBook lists instance type \(instanceType); \(place) in spec.instanceTypes"
                ))
        }
        for other in all.dropFirst() {
            if !GPUClassNames.areSame(other.gpuClass, answer.gpuClass) || other.gpus != answer.gpus {
                return .failure(.disagreement(on: instanceType, answer.contents, other.contents))
            }
            if let mine = answer.gpuName, let other = other.gpuName, mine != other {
                return .failure(.disagreement(on: instanceType, "GPU \(mine)", "GPU \(other)"))
            }
            if let mine = answer.resource, let other = other.resource, mine != other {
                return .failure(.disagreement(on: instanceType, "resource \(mine)", "resource \(other)"))
            }
            answer.gpuName = answer.gpuName ?? other.gpuName
            answer.resource = answer.resource ?? other.resource
        }
        return .success(answer)
    }

    /// All instance types on which the PriceBooks agree, by their names in lower case.
    public var instanceTypes: [String: InstanceTypeFacts] {
        var all: [String: InstanceTypeFacts] = [:]
        for name in facts.keys.sorted() {
            if case .success(let facts) = facts(of: name) { all[name.lowercased()] = facts }
        }
        return all
    }

    /// The GPU classes that the PriceBooks name.
    var gpuClasses: Set<String> {
        Set(prices.values.joined().compactMap(\.gpuClass) + facts.values.joined().map(\.gpuClass))
    }

    /// Why the spec does not match its instance type; nil if it does, or where the pool has no provider.
    ///
    /// A wrong GPU class would pass every bound and have a wrong price.
    func contradiction(of spec: GPUNodePoolSpec) -> PriceProblem? {
        guard spec.hasMachines else { return nil }
        if let problem = soldAfterAll(in: spec) { return problem }
        guard let type = spec.instanceType else {
            return PriceProblem(
                message: "spec.instanceType is missing; set it so that Interlock can determine the GPUs of each node")
        }
        switch facts(of: type) {
        case .failure(let problem): return problem
        case .success(let facts):
            if GPUClassNames.areSame(facts.gpuClass, spec.gpuClass), facts.gpus == spec.gpusPerNode { return nil }
            return PriceProblem(
                message:
                    """
                    the pool has \(spec.gpusPerNode) of \(spec.gpuClass) per node, but instance type \(type) has \
                    \(facts.contents) in the PriceBooks; correct one of them
                    """)
        }
    }
}

extension InstanceTypeFacts {
    fileprivate var contents: String { "\(gpus) of \(gpuClass)" }
}

extension PriceProblem {
    fileprivate static func disagreement(on type: String, _ one: String, _ other: String) -> PriceProblem {
        PriceProblem(
            message: "the PriceBooks disagree on instance type \(type) (\(one), \(other)); correct one")
    }
}
