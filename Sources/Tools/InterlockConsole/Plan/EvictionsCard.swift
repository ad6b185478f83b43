import HTML
import InterlockAPI
import KubeCore
import Summaries

/// The busy nodes that a plan drains, and their pods.
struct EvictionsCard {
    let summary: PlanSummary
    /// Nil unless the plan waits: afterwards its pods may have ended, and a running time would be wrong.
    let now: Timestamp?

    /// Empty for a plan without evictions.
    var html: HTML {
        guard !summary.evictions.isEmpty else { return "" }
        var content: [HTML] = []
        for entry in summary.evictions {
            let sentence: String = "Drains \(entry.text)."
            content.append(HTML("p", [:], HTML("strong", [:], HTML(sentence))))
            for note in entry.notes {
                let text: String = "Note: \(note)."
                content.append(ConsoleParts.notice(.wait, HTML(text)))
            }
        }
        let work: [String] = summary.stoppedWorkLines(at: now)
        if !work.isEmpty {
            let table = ConsoleTable(
                caption: "Work that stops",
                columns: [.title("Owner"), .number("Pods"), .number("GPUs"), .short("Time")],
                rows: summary.evictedWork.map { row($0) })
            content.append(table.html)
            content += work.dropFirst(summary.evictedWork.count).map { ConsoleParts.quiet($0) }
        }
        let pods: [EvictedPod] = summary.evictedPods
        if !pods.isEmpty {
            let table = ConsoleTable(
                caption: "Evicted pods",
                columns: [.title("Pod"), .text("Namespace"), .text("Node"), .number("GPUs"), .short("Time")],
                rows: pods.map { row($0) })
            // The table of owners already says what stops, and a long list of pods would push the diff out of view.
            content.append(work.isEmpty ? table.html : ConsoleParts.more("Evicted pods", [table.html]))
        }
        if summary.omittedPods > 0, let more = summary.evictedPodLines(at: now).last {
            content.append(ConsoleParts.quiet(more))
        }
        return ConsoleParts.card("Evictions", id: "evictions", content)
    }

    private func row(_ work: EvictedWork) -> [HTML] {
        let time: String = PlanSummary.runningText(since: work.startedAt, at: now)
        return [work.title, String(work.pods), String(work.gpus), time].map { (text: String) -> HTML in HTML(text) }
    }

    private func row(_ pod: EvictedPod) -> [HTML] {
        let texts: [String] = [
            pod.name, pod.namespace, pod.node, String(pod.gpus), PlanSummary.runningText(since: pod.startedAt, at: now),
        ]
        return texts.map { (text: String) -> HTML in HTML(text) }
    }
}
