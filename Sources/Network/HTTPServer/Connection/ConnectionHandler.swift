import NIOCore
import NIOHTTP1

/// One connection: receives a request, runs the handler, and writes the answer as fast as the client reads it.
///
/// Lives on its channel's event loop. The pipelining handler in front of it delivers one request at a time.
final class ConnectionHandler: ChannelInboundHandler {
    typealias InboundIn = HTTPServerRequestPart
    typealias OutboundOut = HTTPServerResponsePart

    /// Sent as a user event: finish the current request, then close.
    struct Drain: Sendable {}

    enum Phase {
        /// Before a request's header.
        case idle
        case receiving(RequestAssembly)
        case handling(RequestSummary, Task<Void, Never>)
        case responding(ResponseWriter)
        /// The last answer is written or being written; further input is dropped.
        case closing
        case closed
    }

    let handler: @Sendable (HTTPServer.Request) async -> HTTPServer.Response
    let limits: HTTPServer.Limits
    private let budget: BodyBudget
    private let connections: ConnectionRegistry
    let peerCertificate: (ChannelHandlerContext) -> [UInt8]?
    var phase = Phase.idle
    var context: ChannelHandlerContext?
    /// Not taken from `Drain`, which reaches the connections one after another: once one is closed, all must know.
    var isDraining: Bool { connections.isDraining }
    var isPumping = false
    var isPumpDue = false
    private var timer: Scheduled<Void>?

    init(
        limits: HTTPServer.Limits, budget: BodyBudget, connections: ConnectionRegistry,
        peerCertificate: @escaping (ChannelHandlerContext) -> [UInt8]? = { _ in nil },
        handler: @escaping @Sendable (HTTPServer.Request) async -> HTTPServer.Response
    ) {
        self.limits = limits
        self.budget = budget
        self.connections = connections
        self.peerCertificate = peerCertificate
        self.handler = handler
    }

    func handlerAdded(context: ChannelHandlerContext) {
        self.context = context
        startTimer(limits.headerTimeout) { $0.close() }
    }

    func handlerRemoved(context: ChannelHandlerContext) {
        end()
        self.context = nil
    }

    func channelInactive(context: ChannelHandlerContext) {
        end()
        context.fireChannelInactive()
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        switch (unwrapInboundIn(data), phase) {
        case (.head(let head), .idle):
            begin(head)
        case (.body(let buffer), .receiving(var assembly)):
            // Released first, so that the body grows in place.
            phase = .idle
            let fits = assembly.append(buffer, limit: limits.maximumBodyBytes)
            phase = .receiving(assembly)
            if !fits {
                reject(413, RequestAssembly.tooLarge(limits.maximumBodyBytes))
            } else if !assembly.share.grow(by: buffer.readableBytes) {
                reject(503, RequestAssembly.tooManyAtOnce(budget.limit))
            }
        case (.end, .receiving(let assembly)):
            handle(assembly)
        default:
            break
        }
    }

    func channelWritabilityChanged(context: ChannelHandlerContext) {
        if context.channel.isWritable { pump() }
        context.fireChannelWritabilityChanged()
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        guard event is Drain else {
            context.fireUserInboundEventTriggered(event)
            return
        }
        switch phase {
        case .idle: close()
        case .responding(let writer): writer.endForShutdown()
        default: break
        }
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        switch (error as? HTTPParserError, phase) {
        case (.some(.headerOverflow), .idle):
            reject(431, RequestAssembly.headerTooLarge(limits.maximumHeaderBytes))
        case (.some(let error), .idle), (.some(let error), .receiving):
            reject(400, "The request is not valid HTTP/1.1: \(error).")
        default:
            close()
        }
    }

    // MARK: Requests

    private func begin(_ head: HTTPRequestHead) {
        let assembly = RequestAssembly(head, budget: budget)
        phase = .receiving(assembly)
        if let (status, reason) = assembly.refusal(limits: limits) {
            reject(status, reason)
            return
        }
        startTimer(limits.bodyTimeout) { $0.reject(408, "The request's body took too long to arrive.") }
        if assembly.expectsContinue {
            write(.head(HTTPResponseHead(version: .http1_1, status: .continue)))
            context?.flush()
        }
    }

    private func handle(_ assembly: RequestAssembly) {
        guard let context else { return }
        stopTimer()
        let request: HTTPServer.Request
        do {
            request = try assembly.request(
                remoteAddress: context.remoteAddress?.text ?? "", peerCertificate: peerCertificate(context))
        } catch {
            reject(400, "\(error).")
            return
        }
        let loop = context.eventLoop
        let bound = NIOLoopBound(self, eventLoop: loop)
        // Unstructured because a channel handler has no task of its own; `end()` cancels it with the connection.
        let task = Task { [handler, share = assembly.share] in
            let response = await handler(request)
            share.release()
            loop.execute { bound.value.respond(response) }
        }
        phase = .handling(assembly.summary, task)
    }

    /// Answers at once, even if the request is incomplete, and closes.
    func reject(_ status: Int, _ reason: String) {
        var response = HTTPServer.Response.text(status, reason + "\n")
        if status == 503 { response.headers["Retry-After"] = "1" }
        start(response, to: RequestSummary(isHead: false, isKeepAlive: false, isVersion10: false))
    }

    // MARK: The end

    func close() {
        context?.close(promise: nil)
    }

    private func end() {
        stopTimer()
        switch phase {
        case .handling(_, let task): task.cancel()
        case .responding(let writer): writer.abandon()
        default: break
        }
        phase = .closed
    }

    // MARK: Time

    func startTimer(_ duration: Duration, _ action: @escaping @Sendable (ConnectionHandler) -> Void) {
        stopTimer()
        guard let loop = context?.eventLoop else { return }
        let bound = NIOLoopBound(self, eventLoop: loop)
        timer = loop.scheduleTask(in: TimeAmount(duration)) { action(bound.value) }
    }

    func stopTimer() {
        timer?.cancel()
        timer = nil
    }
}

extension SocketAddress {
    fileprivate var text: String {
        guard let ipAddress, let port else { return description }
        return ipAddress.contains(":") ? "[\(ipAddress)]:\(port)" : "\(ipAddress):\(port)"
    }
}
