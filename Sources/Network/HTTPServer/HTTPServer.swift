import NIOCore
import NIOHTTP1
import NIOPosix
import Synchronization

/// An HTTP/1.1 server, with or without TLS.
///
/// Every request runs the handler in its own task, which is cancelled if the client disconnects. Requests of one
/// connection are answered in order. A response stream uses no task and no thread while it has no data.
public final class HTTPServer: Sendable {
    private enum State {
        case initial
        case starting
        case listening(any Channel)
        case stopped
    }

    private let configuration: Configuration
    private let handler: @Sendable (Request) async -> Response
    private let connections = ConnectionRegistry()
    // A mutex: starting and stopping are two short steps that no suspension may come between.
    private let state = Mutex(State.initial)

    public init(configuration: Configuration, handler: @escaping @Sendable (Request) async -> Response) {
        self.configuration = configuration
        self.handler = handler
    }

    /// Starts listening; returns when connections are accepted.
    public func start() async throws(HTTPServerError) -> BoundAddress {
        let isFirst = state.withLock { state in
            guard case .initial = state else { return false }
            state = .starting
            return true
        }
        guard isFirst else { throw .notStartable }
        let pipeline = try ConnectionPipeline(configuration: configuration, handler: handler)
        let channel: any Channel
        do {
            channel = try await bind(pipeline, to: configuration.host)
        } catch {
            throw .cannotListen(
                host: configuration.host, port: configuration.port, reason: ListeningFailure.reason(error))
        }
        let isWanted = state.withLock { state in
            guard case .starting = state else { return false }
            state = .listening(channel)
            return true
        }
        if !isWanted { await close(channel) }
        let address = channel.localAddress
        return BoundAddress(host: address?.ipAddress ?? configuration.host, port: address?.port ?? configuration.port)
    }

    /// Stops accepting connections, ends the streams, lets running requests finish within the limit, and closes the
    /// rest.
    ///
    /// Returns when every connection is closed. Further calls have no effect.
    public func shutdown() async {
        let listening: (any Channel)? = state.withLock { state in
            defer { state = .stopped }
            if case .listening(let channel) = state { return channel }
            return nil
        }
        guard let listening else { return }
        await close(listening)
        await connections.drain(within: configuration.limits.shutdownTimeout)
    }

    private func bind(_ pipeline: ConnectionPipeline, to host: String) async throws -> any Channel {
        do {
            return try await listen(pipeline, host)
        } catch let error where host == "::" && ListeningFailure.isWithoutIPv6(error) {
            // A machine without IPv6 has only IPv4 addresses.
            return try await listen(pipeline, "0.0.0.0")
        }
    }

    private func listen(_ pipeline: ConnectionPipeline, _ host: String) async throws -> any Channel {
        let limit = configuration.limits.maximumConnections
        return try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .serverChannelOption(.backlog, value: 1024)
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .childChannelOption(.socketOption(.so_keepalive), value: 1)
            .childChannelOption(.tcpOption(.tcp_nodelay), value: 1)
            .childChannelInitializer { [connections] channel in
                guard connections.add(channel, limit: limit) else { return channel.close() }
                return channel.eventLoop.makeCompletedFuture { try pipeline.configure(channel, among: connections) }
            }
            .bind(host: host, port: configuration.port)
            .get()
    }

    private func close(_ channel: any Channel) async {
        let closed = channel.closeFuture
        channel.close(promise: nil)
        // A listening socket that fails to close no longer exists either.
        _ = try? await closed.get()
    }
}
