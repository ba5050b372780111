package dev.grapevine.bank.network;

import dev.grapevine.node.server.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A real proxy in front of a peer. It ends TLS and HTTP/2, and has its default buffers and windows. */
public final class HttpProxy implements AutoCloseable {
    /** The configurations are formatted with the proxy's address and the peer's. */
    public enum Kind {
        HAPROXY("haproxy -db -f proxy.conf", """
                global
                  # Calls above the default of 100 would expire in the client's own queue, where the peer cannot see them.
                  tune.h2.max-concurrent-streams 5000
                defaults
                  mode http
                  timeout connect 5s
                  timeout client 60s
                  timeout server 60s
                listen peer
                  bind %s ssl crt proxy.pem alpn h2
                  server peer %s ssl verify none alpn h2
                """),
        NGINX("nginx -p . -e stderr -c proxy.conf", """
                daemon off;
                master_process off;
                pid nginx.pid;
                events { worker_connections 4096; }
                http {
                  access_log off;
                  client_max_body_size 0;
                  server {
                    listen %s ssl http2;
                    ssl_certificate proxy.pem;
                    ssl_certificate_key proxy.pem;
                    location / { grpc_pass grpcs://%s; }
                  }
                }
                """),
        TRAEFIK("traefik --configFile proxy.yaml", """
                global: {checkNewVersion: false, sendAnonymousUsage: false}
                entryPoints: {clients: {address: "%s"}}
                serversTransport: {insecureSkipVerify: true}
                providers: {file: {filename: proxy.yaml, watch: false}}
                tls: {stores: {default: {defaultCertificate: {certFile: proxy.pem, keyFile: proxy.pem}}}}
                http:
                  routers: {peer: {rule: "PathPrefix(`/`)", service: peer, tls: {}}}
                  services: {peer: {loadBalancer: {servers: [{url: "https://%s"}]}}}
                """);

        private final String command;
        private final String configuration;

        Kind(String command, String configuration) {
            this.command = command;
            this.configuration = configuration;
        }
    }

    private final String address = Network.HOST + ":" + Ports.free();
    private final Peer peer;
    private final Process process;

    /** Starts the process, without waiting for it. */
    public HttpProxy(Kind kind, Peer peer) throws IOException {
        this.peer = peer;
        Path directory = Files.createTempDirectory(peer.network().directory(), kind.name());
        Path tls = peer.tlsDirectory();
        List<String> command = List.of(kind.command.split(" "));
        Files.writeString(
                directory.resolve("proxy.pem"),
                Files.readString(tls.resolve("server.crt")) + Files.readString(tls.resolve("server.key")));
        Files.writeString(
                directory.resolve(command.get(command.size() - 1)),
                kind.configuration.formatted(address, peer.address()));
        process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
    }

    public Client connect() {
        if (!process.isAlive()) {
            throw new AssertionError("the proxy has exited");
        }
        return peer.connectThrough(address);
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
