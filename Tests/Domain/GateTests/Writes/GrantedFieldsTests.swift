import InterlockAPI
import JSON
import KubeCore
import Testing
import YAML

@testable import Gate

@Suite("What a grant needs an approver to accept")
struct GrantedFieldsTests {
    /// - Parameter template: YAML, which is merged into a pod template.
    private static func values(_ template: String, kind: String = "Job") throws -> Set<String?> {
        let plain: JSONValue = ["spec": ["containers": [["name": "main", "image": "model"]]]]
        let job: JSONValue = [
            "template": plain.merging(patch: try YAMLParser.documents(in: template, source: "pod")[0].value)
        ]
        let kinds: [String: (String, JSONValue)] = [
            "Job": ("batch/v1", job),
            "JobSet": ("jobset.x-k8s.io/v1alpha2", ["replicatedJobs": [["name": "w", "template": ["spec": job]]]]),
            "PyTorchJob": ("kubeflow.org/v1", ["pytorchReplicaSpecs": ["Master": job, "Worker": job]]),
            "RayJob": (
                "ray.io/v1",
                ["entrypoint": "train", "rayClusterSpec": ["headGroupSpec": job, "workerGroupSpecs": [job]]]
            ),
        ]
        let (version, spec) = try #require(kinds[kind])
        let change = ObjectWrite(from: nil, to: WriteWorld.object(kind, in: version, ["spec": spec])).change(
            named: "write")
        return Set(GrantedFields(of: DecodedChange(change), effects: []).gaps.map(\.value))
    }

    @Test(
        "ordinary training needs nothing",
        arguments: [
            "spec: {tolerations: [{key: sku, value: gpu}], schedulerName: volcano, dnsConfig: {options: [{name: ndots, value: '2'}]}}",
            "spec: {containers: [{name: a, resources: {limits: {vpc.amazonaws.com/efa: 32, hugepages-2Mi: 5Gi}}}]}",
            "spec: {containers: [{name: a, readinessProbe: {grpc: {port: 80}}, volumeMounts: [{name: v, subPathExpr: x}]}]}",
            "metadata: {annotations: {prometheus.io/scrape: 'true', karpenter.sh/do-not-disrupt: 'true'}}",
        ], ["Job", "JobSet", "PyTorchJob", "RayJob"])
    func ordinary(template: String, kind: String) throws { #expect(try Self.values(template, kind: kind).isEmpty) }

    @Test(
        "an accepted value covers itself in every kind, and nothing wider",
        arguments: [
            (
                "spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: data, readOnly: true}}]}",
                "spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]}"
            ),
            (
                "spec: {volumes: [{name: v, ephemeral: {volumeClaimTemplate: {spec: {storageClassName: fast}}}}]}",
                "spec: {volumes: [{name: v, ephemeral: {volumeClaimTemplate: {spec: {storageClassName: fast, dataSource: {name: db}}}}}]}"
            ),
            ("spec: {priorityClassName: low}", "spec: {priorityClassName: high}"),
            (
                "spec: {tolerations: [{key: CriticalAddonsOnly, operator: Exists}]}",
                "spec: {tolerations: [{operator: Exists}]}"
            ),
            ("metadata: {annotations: {vault.io/role: reader}}", "metadata: {annotations: {vault.io/role: admin}}"),
            (
                "spec: {containers: [{name: a, securityContext: {capabilities: {add: [IPC_LOCK]}}}]}",
                "spec: {containers: [{name: a, securityContext: {capabilities: {add: [SYS_ADMIN]}}}]}"
            ),
            (
                "spec: {volumes: [{name: v, hostPath: {path: /data}}], containers: [{name: a, volumeMounts: [{name: v, readOnly: true}]}]}",
                "spec: {volumes: [{name: v, hostPath: {path: /data}}], containers: [{name: a, volumeMounts: [{name: v}]}]}"
            ),
            (
                "spec: {volumes: [{name: v, secret: {secretName: wandb}}]}",
                "spec: {initContainers: [{name: a, envFrom: [{secretRef: {name: database}}]}]}"
            ),
        ])
    func accepted(seen: String, wider: String) throws {
        let accepted = try Self.values(seen)
        #expect(accepted.count == 1)
        for kind in ["Job", "JobSet", "PyTorchJob", "RayJob"] {
            #expect(try Self.values(seen, kind: kind) == accepted)
            #expect(try !Self.values(wider, kind: kind).isSubset(of: accepted))
        }
    }

    @Test("a grant does not store the value of an annotation")
    func hidden() throws {
        let value = try #require(try Self.values("metadata: {annotations: {example.com/token: hunter2}}").first ?? nil)
        #expect(value.contains("example.com/token") && !value.contains("hunter2"))
    }

    @Test("an accepted volume covers smaller ones", arguments: [("500Mi", true), ("100Gi", true), ("1Ti", false)])
    func volume(size: String, isCovered: Bool) {
        func gaps(_ size: String) -> [GrantedFields.Gap] {
            let spec: JSONValue = ["spec": ["resources": ["requests": ["storage": size.json]]]]
            let write = ObjectWrite(from: nil, to: WriteWorld.object("PersistentVolumeClaim", spec))
            return GrantedFields(specOf: write.change(named: "write")).gaps
        }
        #expect(gaps(size).map { $0.isCovered(by: Set(gaps("100Gi").compactMap(\.value))) } == [isCovered])
    }

    @Test("an accepted rollout covers smaller ones", arguments: [5, 6, 10])
    func rollout(gpus: Int) {
        let gap = GrantedFields.Gap(value: "\(gpus) GPUs during a rollout", paths: [])
        #expect(gap.isCovered(by: ["6 GPUs during a rollout"]) == (gpus <= 6))
    }
}
