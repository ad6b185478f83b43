import Foundation
import HTTP
import Programs
import Testing

@Suite("HTTPClient: HTTP/2 on a quiet connection", .timeLimit(.minutes(5)))
struct HTTPWakeUpTests {
    /// An HTTP/2 server for one connection. It never answers the first request, whose transfer therefore reads the
    /// other responses from the socket. Each of those overflows its transfer's buffer, and nothing
    /// follows that could wake the client.
    private static let server = #"""
        import socket, ssl, sys, tempfile, time

        def frame(kind: int, flags: int, stream: bytes, payload: bytes = b"") -> bytes:
            return len(payload).to_bytes(3, "big") + bytes([kind, flags]) + stream + payload

        DATA, HEADERS, SETTINGS, END_STREAM, END_HEADERS = 0, 1, 4, 1, 4
        METHOD_GET, STATUS_200 = 0x82, b"\x88"
        *sizes, last = map(int, sys.argv[3:])
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.set_alpn_protocols(["h2"])
        with tempfile.NamedTemporaryFile("w") as identity:
            print(*sys.argv[1:3], sep="\n", file=identity, flush=True)
            context.load_cert_chain(identity.name)
        socket.setdefaulttimeout(300)
        listener = socket.create_server(("127.0.0.1", 0))
        print(listener.getsockname()[1], end="", flush=True)
        client = context.wrap_socket(listener.accept()[0], server_side=True)
        received = client.makefile("rb")
        received.read(24)
        client.sendall(frame(SETTINGS, 0, bytes(4)) + frame(SETTINGS, 1, bytes(4)))
        while head := received.read(9):
            payload = received.read(int.from_bytes(head[:3], "big"))
            stream = head[5:]
            if head[3] == HEADERS and payload[0] != METHOD_GET:
                client.sendall(frame(HEADERS, END_HEADERS | END_STREAM, stream, STATUS_200))
            elif head[3] == HEADERS and int.from_bytes(stream, "big") > 1:
                time.sleep(0.02)  # Network latency: the client has finished sending when the response arrives.
                body = [frame(DATA, 0, stream, bytes(size)) for size in sizes]
                body.append(frame(DATA, END_STREAM, stream, bytes(last)))
                client.setsockopt(socket.IPPROTO_TCP, socket.TCP_CORK, 1)
                client.sendall(frame(HEADERS, END_HEADERS, stream, STATUS_200) + b"".join(body))
                client.setsockopt(socket.IPPROTO_TCP, socket.TCP_CORK, 0)
        """#

    @Test(
        "a response that has arrived completely does not wait for a time limit",
        arguments: [[12_000, 12_000, 12_000, 0], [12_000, 12_000, 12_000]])
    func bufferedEnd(frameSizes: [Int]) async throws {
        let output = Pipe()
        let identity = [TestIdentities.serverCertificate, TestIdentities.serverKey]
        let arguments = identity.map { String(decoding: $0, as: UTF8.self) } + frameSizes.map { String($0) }
        let server = try await BackgroundProgram(
            path: "/usr/bin/env", arguments: ["python3", "-c", Self.server] + arguments,
            environment: ProcessInfo.processInfo.environment,
            output: .descriptor(output.fileHandleForWriting.fileDescriptor))
        defer { if server.isRunning { kill(server.identifier, SIGTERM) } }
        try output.fileHandleForWriting.close()
        let port = try #require(Int(String(decoding: output.fileHandleForReading.availableData, as: UTF8.self)))
        let limits = HTTPTimeLimits(connect: .seconds(200), idle: .seconds(200), total: nil)
        let tls = HTTPClientTLS(authorities: .bytes(TestIdentities.authority))
        try await withClient(.init(tls: tls, limits: limits)) { client in
            let (request, sent) = (HTTPRequest(url: "https://127.0.0.1:\(port)/"), Signal())
            async let _ = client.send(request) {
                sent.send()
                return nil
            }
            await sent.wait()
            for _ in 0..<10 {
                let start = ContinuousClock.now
                let response = try await client.send(request)
                #expect(response.version == .http2 && response.body.count == 36_000)
                try #require(ContinuousClock.now - start < limits.connect / 2)
            }
        }
    }
}
