import KubeCore
import Testing

@testable import Controllers
@testable import Planning

@Suite("Conflicts of field owners")
struct OwnershipConflictTests {
    /// - Parameter applied: whether the owner used server-side apply, for which the API server has another text.
    private static func conflict(
        _ manager: String, _ field: String = ".spec.replicas", applied: Bool = false, subresource: String? = nil
    ) -> Status.Cause {
        let part = subresource.map { " with subresource \"\($0)\"" } ?? ""
        let version = applied ? "" : " using interlock.dev/v1alpha1 at 2026-01-01T00:00:00Z"
        return Status.Cause(
            reason: "FieldManagerConflict", message: "conflict with \"\(manager)\"\(part)\(version)", field: field)
    }

    /// The remaining conflict; "interlock/shop/open" is a task that has not ended.
    private static func remaining(_ causes: Status.Cause..., isAdmitted: Bool = true) throws -> OwnershipConflict? {
        let status = Status(
            code: 409, reason: "Conflict", message: "Apply failed", details: Status.Details(causes: causes))
        return try #require(OwnershipConflict(status))
            .remaining(isActive: { $0 == "interlock/shop/open" }, isAdmitted: isAdmitted)
    }

    @Test(
        "a task takes over fields of manual edits, ended tasks and the controller",
        arguments: [
            conflict("kubectl", subresource: "scale"), conflict("kubectl-edit"), conflict("kubectl-patch"),
            conflict("kubectl-create", ".spec.region"), conflict("k9s"), conflict("interlock/shop/old", applied: true),
            conflict("kubectl", ".metadata.annotations.interlock.dev/task", applied: true),
        ])
    func givesWay(cause: Status.Cause) throws { #expect(try Self.remaining(cause) == nil) }

    @Test(
        "a task does not take over fields of a manifest, whichever tool applies it",
        arguments: [
            conflict("argocd-controller"), conflict("argocd-controller", applied: true),
            conflict("kustomize-controller", applied: true), conflict("helm"), conflict("kubectl", applied: true),
            conflict("kubectl-client-side-apply"), conflict("kube-controller-manager", subresource: "scale"),
            conflict("interlock/shop/open", applied: true),
        ])
    func stays(cause: Status.Cause) throws { #expect(try Self.remaining(cause)?.owners.count == 1) }

    @Test("a task does not take over a manual edit that is not admitted")
    func pending() throws {
        #expect(try Self.remaining(Self.conflict("kubectl-edit"), isAdmitted: false)?.owners.first?.isManual == true)
    }

    @Test(
        "the message names the field and its owner, but not Interlock's annotations, and never advises to remove a field"
    )
    func message() throws {
        let annotation = Self.conflict("interlock/shop/open", ".metadata.annotations.interlock.dev/task", applied: true)
        let git = try #require(
            try Self.remaining(Self.conflict("argocd-controller"), Self.conflict("kubectl", ".spec.x")))
        #expect(
            git.message(target: "GPUNodePool h100")
                == "spec.replicas of GPUNodePool h100 is managed by \"argocd-controller\"; change it there, or add nodes for a limited time with spec.lease"
        )
        let region = try #require(try Self.remaining(Self.conflict("helm", ".spec.region")))
        #expect(
            region.message(target: "GPUNodePool h100")
                == "spec.region of GPUNodePool h100 is managed by \"helm\"; change it there")
        let task = try #require(
            try Self.remaining(annotation, Self.conflict("interlock/shop/open", ".spec.replicas", applied: true)))
        #expect(
            task.message(target: "GPUNodePool h100")
                == "spec.replicas of GPUNodePool h100 is managed by \"interlock/shop/open\"; wait until that task has finished, or delete it"
        )
        #expect(task.isBetweenTasks && !git.isBetweenTasks)
        #expect(try Self.remaining(annotation)?.message(target: "GPUNodePool h100").contains("annotations") == false)
    }

    @Test("other conflicts have no owners")
    func otherConflict() {
        #expect(OwnershipConflict(Status(code: 409, reason: "Conflict", message: "modified")) == nil)
        #expect(OwnershipConflict(Status(code: 422, reason: "Invalid", message: "x")) == nil)
    }
}
