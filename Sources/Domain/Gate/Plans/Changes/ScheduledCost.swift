import InterlockAPI
import KubeCore

/// The part of a plan's cost that is due only while schedules run.
struct ScheduledCost: Sendable {
    /// One workload. The rates are millionths per hour while it runs.
    private struct Part: Sendable {
        let title: String
        let before: Int128
        let after: Int128
        let dutyBefore: Duty?
        let duty: Duty?
        let raises: Bool
    }

    private var parts: [Part] = []

    mutating func add(_ workload: WorkloadChange, before: Int128, after: Int128) {
        parts.append(
            Part(
                title: workload.title, before: before, after: after, dutyBefore: workload.dutyBefore,
                duty: workload.duty, raises: workload.raises))
    }

    /// What the workloads add per hour while they run.
    var hourlyDelta: Int128 { parts.reduce(0) { $0 + $1.after - $1.before } }

    /// The most that they add over `window`.
    func increase(over window: DurationString) -> ExactAmount {
        let length = window.milliseconds / 1_000
        return parts.filter(\.raises).reduce(.zero) { sum, part in
            // The earlier schedule may have had no run in the window, so a new one is not offset by it.
            let rate = part.duty == part.dutyBefore ? part.after - part.before : part.after
            return sum + ExactAmount(rate: rate, seconds: part.duty?.seconds(within: length) ?? length)
        }
    }

    /// Sets the monthly amounts of a plan that has its hourly ones, if they do not follow from those.
    func setMonths(of cost: inout PlanCost) {
        guard !parts.isEmpty else { return }
        let month = Int64(Money.hoursPerMonth) * 3_600
        func monthly(_ hourly: Money, _ rates: [(rate: Int128, duty: Duty?)]) -> Money {
            let constant = rates.reduce(Int128(hourly.millionths)) { $0 - $1.rate }
            return rates.reduce(ExactAmount(rate: constant, seconds: month)) { sum, part in
                sum + ExactAmount(rate: part.rate, seconds: part.duty?.secondsPerMonth ?? month)
            }.money
        }
        cost.monthlyBefore = monthly(cost.hourlyBefore, parts.map { ($0.before, $0.dutyBefore) })
        cost.monthlyAfter = monthly(cost.hourlyAfter, parts.map { ($0.after, $0.duty) })
    }

    /// A phrase for each workload that has a schedule after the change.
    var remarks: [String] {
        parts.compactMap { part in
            guard let duty = part.duty else { return nil }
            let hours = (duty.secondsPerMonth + 3_599) / 3_600
            return "\(part.title) runs for at most \(hours) \(hours == 1 ? "hour" : "hours") per month"
        }
    }
}
