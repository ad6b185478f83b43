import JSON

// Earlier names, so that released code still compiles. The compiler offers to replace them.

extension ExpectedAdmission {
    @available(*, deprecated, renamed: "probedPolicy")
    public var triedPolicy: String? {
        get { probedPolicy }
        set { probedPolicy = newValue }
    }

    @available(*, deprecated, renamed: "init(variants:probedPolicy:agentGroups:)")
    @_disfavoredOverload
    public init(variants: [[JSONValue]], triedPolicy: String? = nil, agentGroups: [String] = []) {
        self.init(variants: variants, probedPolicy: triedPolicy, agentGroups: agentGroups)
    }
}
