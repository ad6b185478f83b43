import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import Gate

@Suite("The ceiling on totals")
struct DailyTotalTests {
    private static let policy =
        "allow: [{actions: [Create], upTo: {dailyTotal: '100'}}, {actions: [Scale], upTo: {dailyTotal: '100', hourly: '50'}}]"

    /// 80 per hour.
    private static func job(_ name: String, minutes: Int?) -> ObjectWrite {
        var spec: JSONValue = ["template": ["spec": PodWorld.pod(gpus: 8, [:])]]
        spec["activeDeadlineSeconds"] = minutes.map { ($0 * 60).json }
        return ObjectWrite(
            from: nil,
            to: WriteWorld.object("Job", in: "batch/v1", ["metadata": ["name": .string(name)], "spec": spec]))
    }

    @Test("short Jobs pass at any hourly cost until their totals fill the day")
    func sum() throws {
        var world = try WriteWorld(Self.policy)
        #expect(world.make(Self.job("a", minutes: 30)) == .allow)
        world.now = world.now + .seconds(5 * 3_600)
        #expect(world.make(Self.job("b", minutes: 30)) == .allow)
        #expect(world.make(Self.job("c", minutes: 30)) == .requireApproval)
        world.now = world.now + .seconds(19 * 3_600)
        #expect(world.make(Self.job("c", minutes: 30)) == .allow)
    }

    @Test("GPUs without an end need a person, also in two steps, but more replicas of a running service do not")
    func endless() throws {
        let world = try WriteWorld(Self.policy)
        #expect(world.decide(Self.job("a", minutes: nil)) == .requireApproval)
        #expect(world.decide(WriteWorld.scale(from: 0, to: 1, gpus: 1)) == .requireApproval)
        #expect(world.decide(WriteWorld.scale(from: 1, to: 2, gpus: 1)) == .allow)
    }
}
