package dev.grapevine.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.ledger.lifecycle.ChannelLifecycles;
import dev.grapevine.ledger.lifecycle.Phase;
import dev.grapevine.node.server.BoundedRequests;
import dev.grapevine.proto.Meters;
import dev.grapevine.services.discovery.DiscoveryService;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.stub.ClientCalls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.hyperledger.fabric.protos.discovery.DiscoveryGrpc;
import org.hyperledger.fabric.protos.discovery.Response;
import org.hyperledger.fabric.protos.discovery.SignedRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests that are written to be expensive, or are none, are refused like empty ones. */
class BoundedRequestsTest {
    private static final String REFUSED_AS_EMPTY = "INVALID_ARGUMENT: access denied, client identity wasn't supplied";

    private Loopback loopback;

    @BeforeEach
    void connect() throws IOException {
        ScriptedPeer peer = new ScriptedPeer();

        loopback = new Loopback(new DiscoveryService(
                new ServedChannels(Path.of("nowhere"), new ChannelLifecycles(Meters.NONE, channel -> Phase.ABSENT)),
                peer,
                peer,
                AccessControl.LocalRole.ADMIN,
                false,
                () -> ByteString.EMPTY));
    }

    @AfterEach
    void close() {
        loopback.close();
    }

    @Test
    void millionsOfUnknownFieldsAreNotKept() {
        byte[] fields = new byte[BoundedRequests.MAX_BYTES];
        for (int i = 0; i < fields.length; i += 2) {
            fields[i] = 0x78;
        }

        assertThatThrownBy(() -> send(fields)).hasMessage(REFUSED_AS_EMPTY);
    }

    @Test
    void aRequestLargerThanAnyOfItsTypeIsNotRead() {
        byte[] large = SignedRequest.newBuilder()
                .setPayload(UnsafeByteOperations.unsafeWrap(new byte[BoundedRequests.MAX_BYTES]))
                .build()
                .toByteArray();

        assertThatThrownBy(() -> send(large))
                .hasMessage(
                        "RESOURCE_EXHAUSTED: the request is too large: the limit of /discovery.Discovery/Discover is 1048576 bytes");
    }

    @Test
    void garbageIsRefusedAndIsNoFaultOfOurs() {
        assertThatThrownBy(() -> send("no protobuf".getBytes(StandardCharsets.UTF_8)))
                .hasMessage(REFUSED_AS_EMPTY);
        assertThat(loopback.channel().isShutdown()).isFalse();
    }

    private void send(byte[] request) {
        MethodDescriptor<SignedRequest, Response> usual = DiscoveryGrpc.getDiscoverMethod();
        var unused = ClientCalls.blockingUnaryCall(
                loopback.channel(),
                usual.toBuilder(new Raw(), usual.getResponseMarshaller()).build(),
                CallOptions.DEFAULT,
                request);
    }

    private static final class Raw implements Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] bytes) {
            return new ByteArrayInputStream(bytes);
        }

        @Override
        public byte[] parse(InputStream stream) {
            throw new UnsupportedOperationException("requests are only sent here");
        }
    }
}
