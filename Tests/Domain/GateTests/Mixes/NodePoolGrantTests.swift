import Gate
import InterlockAPI
import JSON
import KubeCore
import Testing

private typealias Mixed = MixedFixture

@Suite("The grant of an existing NodePool")
struct NodePoolGrantTests {
    private static func denials(
        from before: GPUNodePoolSpec? = nil, to after: GPUNodePoolSpec? = Mixed.pool(8, ["l4.1"]),
        _ policies: [CompiledPolicy], pools: [Commitments.Pool] = []
    ) -> [String] {
        Gate.assess(
            Fixture.request([Mixed.change(from: before, to: after)]),
            in: Fixture.context(policies, books: [Mixed.book], commitments: pools)
        ).messages(of: "baseline/nodePools")
    }

    @Test("a pool that names a NodePool without a grant is denied, and told what to add")
    func missing() {
        let message =
            "no policy allows GPUNodePool shop/gpu to govern NodePool gpu; an administrator can add {name: gpu, pool: shop/gpu} to spec.nodePools of a GuardPolicy"
        #expect(Self.denials([]) == [message])
        #expect(Self.denials(to: Mixed.pool(0, ["l4.1"]), []) == [message])
        #expect(Self.denials([Mixed.grant(to: "other/gpu")]) == [message])
        #expect(Self.denials([Mixed.grant(to: "shop/other")]) == [message])
        let elsewhere = Mixed.pool(8, ["l4.1"]) { $0.provider.nodePool?.name = "theirs" }
        #expect(Self.denials(from: Mixed.pool(8, ["l4.1"]), to: elsewhere, [Mixed.grant()]).count == 1)
    }

    @Test("a policy grants whatever it matches and enforces, unless it has an error")
    func granting() {
        #expect(Self.denials([Mixed.grant()]) == [])
        #expect(Self.denials([Mixed.grant { $0.enforcement = .audit }]) == [])
        let broken = Mixed.grant { $0.approvals = [Fixture.rule { $0.when = "1 +" }] }
        #expect(Self.denials([broken]).first?.hasSuffix("because policy grant has an error; correct it") == true)
    }

    @Test("a pool that has lost its grant can become smaller or let go, and cannot grow")
    func withdrawn() {
        let pool = Mixed.pool(8, ["l4.1"])
        #expect(Self.denials(from: pool, to: Mixed.pool(4, ["l4.1"]), []) == [])
        #expect(Self.denials(from: pool, to: nil, []) == [])
        #expect(Self.denials(from: pool, to: Mixed.pool(9, ["l4.1"]), []).count == 1)
        #expect(Self.denials(from: pool, to: Mixed.pool(8, ["l4.1", "h100.8"]), []).count == 1)
    }

    @Test("a withdrawn grant holds an admitted change, and puts the pool out of bounds")
    func afterAdmission() {
        let request = Fixture.request([Mixed.change(from: Mixed.pool(8, ["l4.1"]), to: Mixed.pool(9, ["l4.1"]))])
        let object = AdmittedObject(
            kind: .gpuNodePool, key: ObjectKey(namespace: "shop", name: "gpu"), labels: [:], namespaceLabels: [:],
            spec: Mixed.pool(8, ["l4.1"]).json)
        for policies in [[], [Mixed.grant()]] {
            let context = Fixture.context(policies, books: [Mixed.book])
            #expect((Gate.objection(to: request, for: .change(past: []), in: context) != nil) == policies.isEmpty)
            #expect(Gate.violations(of: object, in: context).map(\.rule) == (policies.isEmpty ? ["nodePools"] : []))
        }
    }

    @Test("a NodePool has one pool, also after its grant has moved")
    func rival() {
        let first = Fixture.committed("first", namespace: "ml", Mixed.pool(8, ["l4.1"]))
        #expect(
            Self.denials([Mixed.grant()], pools: [first]) == [
                "GPUNodePool ml/first governs NodePool gpu, and only one pool can; delete that pool first"
            ])
        #expect(
            Self.denials([Mixed.grant()], pools: [Fixture.committed("gpu", nil, reserved: Mixed.pool(8, ["l4.1"]))])
                == [])
    }

    @Test("a NodePool cannot be limited in accelerators whose resource is unknown")
    func resource() {
        let messages = Mixed.assess(from: nil, to: Mixed.pool(8, ["l4.1", "odd.1"])).messages(of: "baseline/available")
        #expect(messages.first?.contains("cannot limit nodes of acme-npu") == true)
    }
}
