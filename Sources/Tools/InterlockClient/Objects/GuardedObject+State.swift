import InterlockAPI
import KubeCore

extension GuardedObject {
    /// The state for people. The phase of a grant's task says nothing about the grant, unless new terms are pending approval.
    package var shownState: String { isWaiting ? state : grant?.state ?? state }

    /// Whether it is a task whose changes are under way. Grants, and tasks that wait for something, are counted apart.
    package var isRunning: Bool {
        kind == AgentTask.kind && TaskPhase(rawValue: state)?.isInProgress == true && attention != .stalled && !isHeld
            && grant == nil
    }
}

extension ListedObject {
    /// Decodes only a task that is in progress.
    package var isRunning: Bool { phase?.isInProgress == true && decoded()?.isRunning == true }
}
