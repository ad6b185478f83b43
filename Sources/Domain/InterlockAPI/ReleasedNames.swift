// Earlier names, so that released code still compiles. The compiler offers to replace them.

extension EventReason {
    @available(*, deprecated, renamed: "denied")
    public static var vetoed: String { denied }
}

extension AdmissionManifests {
    @available(*, deprecated, renamed: "probedPolicy")
    public static var triedPolicy: String { probedPolicy }
}

/// It was released as an enum. Its own schema and decoding count, not those of the protocol.
extension TargetKind: SchemaEnum {}

/// It cannot get the cases of `ProviderKind`: a released `switch` over it has no default.
@available(*, deprecated, message: "use ProviderKind, which has all providers")
public enum ProviderName: String, Sendable, CaseIterable {
    case none, karpenter, clusterAPI

    public var makesMachines: Bool { self != .none }
}

extension PoolProvider {
    @available(*, deprecated, renamed: "has(_:)")
    public func names(_ name: ProviderName) -> Bool { ProviderKind(rawValue: name.rawValue).map(has) ?? false }
}

/// It cannot get the cases of `MessageFormat`: a released `switch` over it has no default.
@available(*, deprecated, message: "use MessageFormat, which has all formats")
public enum WebhookFormat: String, SchemaEnum {
    case interlock = "Interlock"
    case slack = "Slack"
}

extension EscalationWebhook {
    /// `slack` for all chats.
    @available(*, deprecated, renamed: "messageFormat")
    public var format: WebhookFormat {
        get { messageFormat == .interlock ? .interlock : .slack }
        set { messageFormat = newValue == .slack ? .slack : .interlock }
    }
}
