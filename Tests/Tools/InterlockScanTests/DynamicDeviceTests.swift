import JSON
import Testing

@testable import InterlockScan

@Suite("A scan reads ResourceSlices")
struct ScanDynamicDeviceTests {
    private func device(_ name: String, _ type: String, _ product: String = "NVIDIA A100-SXM4-40GB") -> JSONValue {
        var attributes: JSONValue = ["type": ["string": .string(type)], "productName": ["string": .string(product)]]
        if type == "mig" { attributes["profile"] = ["string": "1g.5gb"] }
        return ["name": .string(name), "attributes": attributes]
    }

    private func scan(_ devices: [JSONValue], with others: [JSONValue] = []) throws -> ClusterScan {
        let spec: JSONValue = ["nodeName": "a", "driver": "gpu.nvidia.com", "devices": .array(devices)]
        let slice: JSONValue = ["kind": "ResourceSlice", "spec": spec]
        return try ScanFixture.scan([ScanFixture.node("a", nil), slice] + others)
    }

    @Test("a GPU counts once, in however many forms it is offered, and is priced by its product name")
    func forms() throws {
        let scan = try scan([
            device("gpu-0", "gpu"), device("gpu-0-mig-1g5gb-19-0", "mig"), device("gpu-vfio-0", "vfio", "GA100"),
            device("gpu-1-mig-1g5gb-19-0", "mig"), device("gpu-1-mig-1g5gb-19-1", "mig"),
        ])
        #expect(scan.gpus == 2 && scan.hourly == .exactly("14"))
    }

    @Test("a claim of a MIG device is charged its part of the GPU")
    func share() throws {
        let claim: [JSONValue] = try ScanFixture.yaml(
            """
            kind: ResourceClaim
            metadata: {name: one, namespace: shop}
            status: {allocation: {devices: {results: [{driver: gpu.nvidia.com, pool: a, device: gpu-0-mig-3}]}}}
            """)
        let scan = try scan((0..<7).map { device("gpu-0-mig-\($0)", "mig") }, with: claim)
        #expect(scan.namespaces?.first?.share.hourly == .exactly("1") && scan.unrequested?.hourly == .exactly("6"))
    }

    @Test("a node with different models is not priced as one of them")
    func mixed() throws {
        let scan = try scan([device("gpu-0", "gpu"), device("gpu-1", "gpu", "Tesla T4")])
        #expect(scan.gpus == 2 && scan.hourly == .unknown && scan.problems.map(\.kind) == [.unknownPrice])
    }
}
