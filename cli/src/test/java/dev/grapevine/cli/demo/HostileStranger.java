package dev.grapevine.cli.demo;

import com.google.protobuf.ByteString;
import dev.grapevine.comm.grpc.tls.TlsTrust;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** Somebody without a certificate, who begins much and finishes nothing. */
final class HostileStranger {
    private static final List<String> METHODS = List.of(
            "protos.Endorser/ProcessProposal",
            "protos.Deliver/Deliver",
            "gossip.Gossip/Ping",
            "gossip.Gossip/GossipStream");
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final int CLAIMED = 90 << 20;
    private static final int POURED = 20 << 20;
    private static final int FRAME = 16 << 10;
    private static final int CALLS = 500;
    private static final int CALLS_BETWEEN_RESTS = 25;
    private static final int MAX_HELD = 4 * CALLS;
    private static final int IDLE_CONNECTIONS = 50;
    private static final int MAX_IDLE = 16 * IDLE_CONNECTIONS;

    private final SSLContext tls;
    private final Runnable rest;
    private final Deque<CompletableFuture<?>> held = new ArrayDeque<>();
    private final Deque<Socket> idle = new ArrayDeque<>();

    /** @param rest called after every little work */
    HostileStranger(Path organisation, Runnable rest) throws Exception {
        ByteString root =
                ByteString.copyFrom(Files.readAllBytes(organisation.resolve("users/User1@org1.local/tls/ca.crt")));
        this.tls = SSLContext.getInstance("TLS");
        this.tls.init(
                null,
                new TrustManager[] {
                    TlsTrust.manager(TlsTrust.ofPem(List.of(root)).servers())
                },
                null);
        this.rest = rest;
    }

    void visit(String peer) throws IOException, InterruptedException {
        Endpoint endpoint = Endpoint.parse(peer).accepted().orElseThrow();
        for (int i = 0; i < IDLE_CONNECTIONS; i++) {
            idle.add(new Socket(endpoint.host(), endpoint.port()));
        }
        while (idle.size() > MAX_IDLE) {
            idle.remove().close();
        }
        HttpClient client =
                HttpClient.newBuilder().sslContext(tls).connectTimeout(PATIENCE).build();
        // All others go over the connection that this one leaves.
        client.send(call(peer, 0, HttpRequest.BodyPublishers.noBody()), BodyHandlers.discarding());
        for (int i = 0; i < CALLS; i++) {
            client.sendAsync(call(peer, i, new Unfinished(0)), BodyHandlers.discarding())
                    .cancel(true);
            hold(client, call(peer, i, new Unfinished(0)));
            if (i % CALLS_BETWEEN_RESTS == 0) {
                rest.run();
            }
        }
        for (int i = 0; i < METHODS.size(); i++) {
            hold(client, call(peer, i, new Unfinished(POURED)));
            rest.run();
        }
    }

    private void hold(HttpClient client, HttpRequest call) {
        held.add(client.sendAsync(call, BodyHandlers.discarding()));
        while (held.size() > MAX_HELD) {
            held.remove().cancel(true);
        }
    }

    private static HttpRequest call(String peer, int number, HttpRequest.BodyPublisher body) {
        return HttpRequest.newBuilder(URI.create("https://" + peer + "/" + METHODS.get(number % METHODS.size())))
                .header("content-type", "application/grpc")
                .header("te", "trailers")
                .timeout(Duration.ofMinutes(2))
                .POST(body)
                .build();
    }

    /** A message that claims to be large and stops after some bytes. */
    private record Unfinished(int bytes) implements HttpRequest.BodyPublisher {
        @Override
        public long contentLength() {
            return -1;
        }

        @Override
        public void subscribe(Flow.Subscriber<? super ByteBuffer> connection) {
            connection.onSubscribe(new Flow.Subscription() {
                private int sent;

                @Override
                public void request(long frames) {
                    for (long i = 0; i < frames && sent < bytes; i++) {
                        ByteBuffer frame = ByteBuffer.allocate(FRAME);
                        if (sent == 0) {
                            frame.putInt(1, CLAIMED);
                        }
                        sent += FRAME;
                        connection.onNext(frame);
                    }
                }

                @Override
                public void cancel() {
                    sent = bytes;
                }
            });
        }
    }
}
