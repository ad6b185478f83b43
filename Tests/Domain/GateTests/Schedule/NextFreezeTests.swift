import Gate
import InterlockAPI
import KubeCore
import Testing

@Suite("The next freeze of a policy")
struct NextFreezeTests {
    /// Noon on Tuesday, 2026-11-03 in UTC.
    private static let now = Timestamp(seconds: 1_793_707_200)

    private func next(_ schedules: String...) -> UpcomingFreeze? {
        var spec = GuardPolicySpec()
        spec.freeze = schedules.map { schedule in
            var window = FreezeWindow()
            (window.name, window.schedule, window.duration) = (schedule, schedule, .hours(2))
            return window
        }
        return PolicySet.compile(GuardPolicy(metadata: ObjectMeta(name: "gpus"), spec: spec)).nextFreeze(at: Self.now)
    }

    @Test("it is the one that begins first, however often or seldom its schedule starts")
    func first() {
        let friday = next("0 0 24 12 *", "30 17 * * 5")
        #expect(
            friday?.start?.description == "2026-11-06T17:30:00Z" && friday?.end?.description == "2026-11-06T19:30:00Z")
        #expect(next("* 13 * * *")?.start?.description == "2026-11-03T13:00:00Z")
        #expect(next("0 0 1 11 *")?.start?.description == "2027-11-01T00:00:00Z")
        #expect(next() == nil)
    }

    @Test("an active one comes before all others")
    func active() {
        let freeze = next("0 13 * * *", "0 11 * * *")
        #expect(
            freeze?.name == "0 11 * * *" && freeze?.start == nil && freeze?.end?.description == "2026-11-03T13:00:00Z")
    }
}
