import Testing

@testable import InterlockReports

@Suite("Cron schedules in words")
struct CronTextTests {
    @Test(
        "common schedules are described",
        arguments: [
            ("0 0 * * sat", "at 00:00 every Saturday"), ("30 18 ? * 1-5", "at 18:30 every Monday through Friday"),
            ("0 6 * * MON,wed,7", "at 06:00 every Monday, Wednesday and Sunday"), ("@daily", "at 00:00 every day"),
            ("5 * * * *", "at minute 5 of every hour"), ("0 9 28 * *", "at 09:00 on day 28 of every month"),
            ("0 0 24 dec *", "at 00:00 every December 24"),
        ])
    func described(schedule: String, words: String) { #expect(CronText.phrase(schedule) == words) }

    @Test(
        "other schedules are quoted",
        arguments: [
            "*/15 * * * *", "0 0 1 * mon", "0 9-17 * * *", "0 0 * * 1-5/2", "0 0 * 6 *", "0 0 * * 8", "0 0", "",
        ])
    func quoted(schedule: String) { #expect(CronText.phrase(schedule) == "on the cron schedule \"\(schedule)\"") }
}
