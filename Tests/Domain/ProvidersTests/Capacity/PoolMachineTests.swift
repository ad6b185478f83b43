import InterlockAPI
import KubeCore
import Providers
import Testing

@Suite("Machines: their price, and values that were not admitted")
struct PoolMachineTests {
    private func machine(_ change: (inout PoolMachine) -> Void = { _ in }) -> PoolMachine {
        var machine = PoolMachine(
            name: "n", uid: "u", created: Timestamp(seconds: 0), isReady: true, isDraining: false)
        change(&machine)
        return machine
    }

    private func facts(_ type: String) -> InstanceTypeFacts? {
        guard type == "g5.xlarge" else { return nil }
        var facts = InstanceTypeFacts()
        facts.name = type
        facts.gpuClass = "nvidia-a10g"
        facts.gpus = 1
        return facts
    }

    @Test("a node without labels costs as much as one node of the pool")
    func silent() {
        let pool = CapacityFixture.karpenter { $0.ceiling = 9 }.spec
        let priced = machine().priced(as: pool, knowing: facts)
        #expect(priced.desiredReplicas == 1)
        #expect(priced.gpuClass == pool.gpuClass)
        #expect(priced.instanceType == pool.instanceType)
        #expect(priced.region == "eu-west-1")
        #expect(priced.capacityType == .onDemand)
    }

    @Test("the price of a node depends on its own type, region and capacity type")
    func own() {
        let priced = machine {
            $0.instanceType = "g5.xlarge"
            $0.region = "eu-central-1"
            $0.capacityType = "Spot"
        }.priced(as: CapacityFixture.karpenter().spec, knowing: facts)
        #expect(priced.gpuClass == "nvidia-a10g")
        #expect(priced.gpusPerNode == 1)
        #expect(priced.region == "eu-central-1")
        #expect(priced.capacityType == .spot)
    }

    @Test("the pool's GPU class does not decide the price of an unknown instance type")
    func unknown() {
        let priced = machine { $0.instanceType = "p6.huge" }.priced(
            as: CapacityFixture.karpenter().spec, knowing: facts)
        #expect(priced.gpuClass.isEmpty)
        #expect(priced.instanceType == "p6.huge")
    }

    @Test("an unconfirmed machine costs as much as one of the pool's, whatever its labels contain")
    func labelled() {
        let pool = CapacityFixture.karpenter().spec
        let priced = machine {
            ($0.instanceType, $0.region, $0.capacityType) = ("p6.huge", "mars", "Spot")
            $0.isConfirmed = false
        }.priced(as: pool, knowing: facts)
        var one = pool
        (one.replicas, one.floor) = (1, 0)
        #expect(priced == one)
    }

    @Test("with an unknown capacity type, the pool's own type applies")
    func unknownWord() {
        let priced = machine { $0.capacityType = "free" }.priced(as: CapacityFixture.karpenter().spec, knowing: facts)
        #expect(priced.capacityType == .onDemand)
    }

    @Test("a value that was not admitted is a deviation, and a missing value is not")
    func deviations() {
        let pool = CapacityFixture.karpenter { $0.zones = ["eu-west-1a", "eu-west-1b"] }.spec
        #expect(machine().deviations(from: pool).isEmpty)
        let right = machine {
            $0.instanceType = "p5.48xlarge"
            $0.region = "eu-west-1"
            $0.zone = "eu-west-1b"
            $0.capacityType = "OnDemand"
        }
        #expect(right.deviations(from: pool).isEmpty)
        let wrong = machine {
            $0.instanceType = "p4d.24xlarge"
            $0.region = "us-east-1"
            $0.zone = "us-east-1a"
            $0.capacityType = "Spot"
        }.deviations(from: pool)
        #expect(wrong.map(\.field) == ["instanceType", "region", "zones", "capacityType"])
        #expect(
            wrong.first?.message
                == "node n has instanceType p4d.24xlarge, but p5.48xlarge is admitted")
    }
}
