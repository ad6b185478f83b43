import JSON
import Testing

@testable import InterlockScan

@Suite("A scan says who uses the GPUs")
struct ScanUseTests {
    private typealias Fixture = ScanFixture

    @Test("namespaces and unrequested GPUs share the whole cost")
    func shares() throws {
        let waiting = Fixture.pod("next", in: "shop", on: nil, ["nvidia.com/gpu": 8])
        let scan = try Fixture.scan(Fixture.training + [waiting])
        let namespaces = try #require(scan.namespaces)
        #expect(namespaces.map(\.name) == ["research", "shop"])
        #expect(namespaces.map(\.share.hourly) == [.exactly("80"), .exactly("20")])
        #expect(namespaces.map(\.waitingPods) == [0, 1])
        #expect(scan.unrequested?.gpus == 6 && scan.unrequested?.hourly == .exactly("60"))
    }

    @Test("a pod on a time-sliced GPU has its slice")
    func timeSlices() throws {
        let scan = try Fixture.scan([
            Fixture.node("a", "g6.xlarge", capacity: ["nvidia.com/gpu": 4]),
            Fixture.pod("one", in: "shop", on: "a", ["nvidia.com/gpu": 1]),
        ])
        #expect(scan.namespaces?.first?.share.gpus == 0.25)
        #expect(scan.unrequested?.hourly == .exactly("0.75"))
    }

    @Test(
        "a slice of MIG is its part of a GPU, under either name",
        arguments: ["nvidia.com/gpu", "nvidia.com/mig-1g.5gb"])
    func slices(resource: String) throws {
        let scan = try Fixture.scan([
            Fixture.node("a", "p4d.24xlarge", capacity: [resource: 56]),
            Fixture.pod("one", in: "shop", on: "a", [resource: 1]),
        ])
        #expect(scan.namespaces?.first?.share.hourly == .exactly("1"))
        #expect(scan.unrequested?.hourly == .exactly("55"))
    }

    @Test("a fraction of the KAI Scheduler counts, and the pod that reserves its GPU does not")
    func fractions() throws {
        var half = Fixture.pod("half", in: "shop", on: "a", [:])
        half["metadata"]?["annotations"] = ["gpu-fraction": "0.5"]
        let reservation = Fixture.pod("gpu", in: "kai-resource-reservation", on: "a", ["nvidia.com/gpu": 1])
        let scan = try Fixture.scan([Fixture.node("a", "g6.xlarge"), half, reservation])
        #expect(scan.namespaces?.map(\.share.hourly) == [.exactly("0.5")])
    }

    @Test("pods never have more than their node")
    func tooMany() throws {
        let scan = try Fixture.scan([
            Fixture.node("a", "g6.xlarge"), Fixture.pod("one", in: "shop", on: "a", ["nvidia.com/gpu": 1 << 40]),
        ])
        #expect(scan.namespaces?.first?.share.gpus == 1 && scan.unrequested?.gpus == 0)
    }

    private static let dynamic = """
        kind: ResourceSlice
        spec:
          nodeName: a
          driver: gpu.nvidia.com
          devices: [{name: gpu-0}, {name: gpu-1}, {name: gpu-2}, {name: gpu-2-mig, attributes: {type: {string: mig}}}]
        ---
        kind: Pod
        metadata: {name: one, namespace: shop}
        spec: {nodeName: a, resourceClaims: [{name: gpu, resourceClaimName: shared}]}
        ---
        kind: ResourceClaim
        metadata: {name: shared, namespace: shop}
        status:
          reservedFor: [{name: one}, {name: two}]
          allocation:
            devices:
              results:
              - {driver: gpu.nvidia.com, pool: a, device: gpu-0}
              - {driver: gpu.nvidia.com, pool: a, device: gpu-1, adminAccess: true}
              - {driver: dra.net, pool: a, device: eth1}
        """

    @Test("a claim that two pods share counts once")
    func claims() throws {
        let scan = try Fixture.scan([Fixture.node("a", nil)] + Fixture.yaml(Self.dynamic))
        #expect(scan.gpus == 3 && scan.unrequested?.gpus == 2)
        #expect(scan.namespaces?.first?.pods == 2 && scan.namespaces?.first?.share.gpus == 1)
    }

    @Test("GPUs are not called unrequested where pods or claims could not be read")
    func unread() throws {
        let objects = try [Fixture.node("a", "p5.48xlarge")] + Fixture.yaml(Self.dynamic)
        #expect(try Fixture.scan(objects) { $0.claimed = nil }.unrequested == .unknown)
        #expect(try Fixture.scan(objects) { $0.pods = nil }.unrequested == nil)
    }
}
