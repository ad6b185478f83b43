import Dispatch
import JSON
import MCP
import Synchronization
import SystemPackage

/// Talks to one client over standard input and output, a message per line.
package final class MCPStreams: Sendable {
    /// A message or a batch that has no answer yet.
    private struct Call {
        let id: JSONValue?
        let task: Task<Void, Never>
    }

    /// How long calls may take after the end of the input. It is enough for the longest wait.
    private static let grace = Duration.seconds(WaitingTime.longest + 5)

    private let server: MCPServer
    private let input: FileDescriptor
    private let output: Mutex<FileDescriptor>
    // A mutex: requests are answered at the same time, and a client can cancel each. The key is no id, which can come twice.
    private let running = Mutex<[Int: Call]>([:])
    private let received = Atomic<Int>(0)

    package init(server: MCPServer, input: FileDescriptor = .standardInput, output: FileDescriptor = .standardOutput) {
        self.server = server
        self.input = input
        self.output = Mutex(output)
    }

    /// Returns when the input has ended and each call has its answer. Requests that were made in the cluster stay.
    package func run() async {
        await withCheckedContinuation { (end: CheckedContinuation<Void, Never>) in
            // Reading blocks, so it has a queue of its own.
            DispatchQueue(label: "interlock.mcp.input").async { [self] in
                receiveAll()
                end.resume()
            }
        }
        let tasks = running.withLock { $0.values.map(\.task) }
        let limit = Task {
            try await Task.sleep(for: Self.grace)
            for task in tasks { task.cancel() }
        }
        for task in tasks { await task.value }
        limit.cancel()
    }

    private func receiveAll() {
        var lines = MCPLines()
        var buffer = [UInt8](repeating: 0, count: 64 << 10)
        // Input that cannot be read any more has ended, too.
        while let count = try? buffer.withUnsafeMutableBytes({ try input.read(into: $0) }), count > 0 {
            for message in lines.read(buffer[..<count]) {
                switch message {
                case .success(let line): receive(line)
                case .failure(let error): write(MCPServer.message(.null, error: error))
                }
            }
        }
        if let line = lines.endLine() { receive(line) }
    }

    private func receive(_ line: [UInt8]) {
        let message: JSONValue
        do throws(JSONError) {
            message = try JSONValue(parsing: line)
        } catch {
            return write(MCPServer.message(.null, error: MCPError(error)))
        }
        for part in message.arrayValue ?? [message] where part["method"] == "notifications/cancelled" {
            if let id = part[path: "params", "requestId"] { cancel(id) }
        }
        let number = received.add(1, ordering: .relaxed).newValue
        running.withLock { running in
            let task = Task { [self] in
                let answer = await server.answer(message)
                // The call stays listed until its answer is written, so that the end of the input waits for that.
                if self.running.withLock({ $0[number] != nil }), let answer { write(answer) }
                self.running.withLock { $0[number] = nil }
            }
            running[number] = Call(id: message["id"], task: task)
        }
    }

    /// A cancelled call gets no answer.
    private func cancel(_ id: JSONValue) {
        let calls = running.withLock { running in
            running.filter { $0.value.id == id }.keys.compactMap { running.removeValue(forKey: $0) }
        }
        for call in calls { call.task.cancel() }
    }

    private func write(_ message: JSONValue) {
        // A client that has closed its end wants no answer.
        output.withLock { _ = try? $0.writeAll(message.bytes() + [UInt8(ascii: "\n")]) }
    }
}
