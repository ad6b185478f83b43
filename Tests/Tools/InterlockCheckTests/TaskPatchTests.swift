import Gate
import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import Testing

@testable import InterlockCheck

@Suite("The change of a direct write, for Git")
struct TaskPatchTests {
    private static func deployment(_ containers: String, more: String = "") -> String {
        """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: two, namespace: shop}
        spec:
          template:
            spec:
              containers: [\(containers)]
        \(more)
        """
    }

    private static func patches(_ old: String, _ new: String, isStored: Bool, live: String? = nil) throws
        -> [TaskPatch]
    {
        try WriteFixture.patches(
            from: WriteFixture.object(deployment(old)), to: WriteFixture.object(deployment(new)), isStored: isStored,
            live: live.map { try WriteFixture.object(deployment($0)) })
    }

    private static func edit(_ text: String, by patches: [TaskPatch]) throws -> (text: String, warnings: [String]) {
        let result = try WriteFixture.applying(patches, to: Array(text.utf8))
        return (String(decoding: result.bytes, as: UTF8.self), result.warnings)
    }

    @Test(
        "the printed patch names the elements that it changes, and replaces the lists that have no key",
        arguments: [
            (
                "{name: p, image: p}, {name: a, image: a}", "{name: p, image: p}, {name: a, image: b}",
                "{name: a, image: b}"
            ),
            ("{name: p}, {name: a}", "{name: a}", "{name: p, $patch: delete}"),
            ("{name: a, args: [x, z]}", "{name: a, args: [x, w]}", "{name: a, args: [x, w]}"),
            ("{name: a, image: a, tty: true}", "{name: a, image: a}", "{name: a, tty: null}"),
            (
                "{name: a, volumeMounts: [{name: v, mountPath: /a}, {name: v, mountPath: /b}]}",
                "{name: a, volumeMounts: [{name: v, mountPath: /a}, {name: v, mountPath: /b, readOnly: true}]}",
                "{name: a, volumeMounts: [{mountPath: /b, readOnly: true}]}"
            ),
            ("{name: p}, {name: a}", "{name: a}, {name: p}", "{name: a}, {name: p}, {$patch: replace}"),
        ], [false, true])
    func printed(change: (old: String, new: String, patch: String), isStored: Bool) throws {
        let patch = try #require(try Self.patches(change.old, change.new, isStored: isStored).first)
        #expect(try WriteFixture.object(patch.yaml) == WriteFixture.object(Self.deployment(change.patch)))
    }

    @Test("--type json prints the JSON patch of 0.3.0, without the live object")
    func jsonPatch() throws {
        let old = try WriteFixture.object(Self.deployment("{name: a, image: a}"))
        let new = try WriteFixture.object(Self.deployment("{name: a, image: b}"))
        var task = AgentTask(metadata: ObjectMeta(name: "task", namespace: "shop"), spec: AgentTaskSpec())
        task.spec.writes = [ObjectWrite(from: old, to: new).requested(named: "write")]
        let document = try #require(try TaskPatch.documentsWithJSONPatches(of: task).first)
        #expect(document.hasPrefix("# JSON patch for Deployment shop/two\n"))
        #expect(try JSONPatch(WriteFixture.object(document)).apply(to: old) == new)
    }

    @Test(
        "a change without a certain place in the manifest is refused",
        arguments: [
            (
                "{name: a}, {name: p, image: p}", "{name: a}, {name: p, image: q}",
                "has no spec.template.spec.containers[name=p]"
            ),
            ("{name: a, args: [o, x]}", "{name: a, args: [o, z]}", "args differs from the cluster's"),
        ], [false, true])
    func refused(change: (old: String, new: String, reason: String), isStored: Bool) throws {
        let patches = try Self.patches(change.old, change.new, isStored: isStored)
        let error = #expect(throws: ClientError.self) {
            try Self.edit(Self.deployment("{name: a, args: [x]}"), by: patches)
        }
        #expect(error?.message.contains(change.reason) == true, "\(error?.message ?? "")")
    }

    @Test("positions are not guessed after the target has changed again, but other fields still apply")
    func outdated() throws {
        let error = #expect(throws: ClientError.self) {
            try Self.patches("{name: a, image: a}", "{name: a, image: b}", isStored: true, live: "{name: p}, {name: a}")
        }
        #expect(error?.message.contains("has changed again") == true)
        let sizes = try [1, 3].map { try WriteFixture.object(Self.deployment("{name: a}", more: "  replicas: \($0)")) }
        for live in sizes + [try WriteFixture.object(Self.deployment("{name: p}"))] {
            let patches = try WriteFixture.patches(from: sizes[0], to: sizes[1], isStored: false, live: live)
            #expect(
                try Self.edit(Self.deployment("{name: a}"), by: patches).text
                    == Self.deployment("{name: a}", more: "  replicas: 3\n"))
        }
    }

    @Test("a value that an overlay may override gets a warning, and a quantity in another spelling does not")
    func warning() throws {
        let patches = try Self.patches(
            "{name: a, image: overlay, resources: {limits: {cpu: 500m}}}",
            "{name: a, image: new, resources: {limits: {cpu: 2m}}}", isStored: false)
        let result = try Self.edit(
            Self.deployment("{name: a, image: base, resources: {limits: {cpu: 0.5}}}"), by: patches)
        #expect(result.text == Self.deployment("{name: a, image: new, resources: {limits: {cpu: 2m}}}"))
        #expect(result.warnings.map { $0.contains("containers[name=a].image") } == [true])
    }

    @Test("a restart leaves nothing to commit")
    func restart() throws {
        let old = try WriteFixture.object(Self.deployment("{name: a}")).merging(patch: [
            "spec": ["template": ["metadata": ["labels": ["a": "b"]]]]
        ])
        let new = old.merging(patch: [
            "spec": ["template": ["metadata": ["annotations": ["kubectl.kubernetes.io/restartedAt": "2026"]]]]
        ])
        let error = #expect(throws: ClientError.self) { try WriteFixture.patches(from: old, to: new, isStored: false) }
        #expect(error?.message == "the task changes nothing that a manifest describes")
    }
}
