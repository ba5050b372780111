package dev.grapevine.bank.network;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.comm.grpc.ClientChannels;
import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.comm.grpc.tls.TlsTrust;
import dev.grapevine.comm.grpc.wire.FrameMarshaller;
import dev.grapevine.crypto.generate.MemberMaterial;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.node.Await;
import dev.grapevine.proto.SignedGossipMessage;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.gossip.ConnEstablish;
import org.hyperledger.fabric.protos.gossip.Envelope;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.RemoteStateResponse;

/** A member of a peer's organisation that sends state responses as a Go peer builds them: up to eleven blocks in one message, whatever their size. */
public final class BlockSource implements AutoCloseable {
    private static final MethodDescriptor<ByteString, ByteString> GOSSIP = MethodDescriptor.newBuilder(
                    FrameMarshaller.INSTANCE, FrameMarshaller.INSTANCE)
            .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
            .setFullMethodName("gossip.Gossip/GossipStream")
            .build();

    private final ManagedChannel channel;
    private final ClientCall<ByteString, ByteString> stream;
    private final CompletableFuture<Status> ended = new CompletableFuture<>();

    public BlockSource(Peer peer, String name) throws IOException {
        Organisation organisation = peer.organisation();
        MemberMaterial member = organisation.issuePeer(name);
        Path tls = organisation
                .write(member, peer.network().directory().resolve(name))
                .directory()
                .resolve("tls");
        TlsCredentials own = TlsCredentials.ofFiles(tls.resolve("server.crt"), tls.resolve("server.key"));
        TlsTrust trust = TlsTrust.ofPem(List.of(ByteString.copyFrom(Files.readAllBytes(tls.resolve("ca.crt")))));
        channel = ClientChannels.to(peer.endpoint(), ClientChannels.tls(Optional.of(own.keyManager()), trust.servers()))
                .build();
        stream = channel.newCall(GOSSIP, CallOptions.DEFAULT);
        CompletableFuture<Boolean> heard = new CompletableFuture<>();
        stream.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(ByteString frame) {
                        heard.complete(true);
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        heard.completeExceptionally(status.asException());
                        ended.complete(status);
                    }
                },
                new Metadata());
        stream.request(Integer.MAX_VALUE);
        SigningIdentity identity = organisation.identity(member.identity());
        ConnEstablish.Builder introduction = ConnEstablish.newBuilder()
                .setPkiId(identity.pkiId().bytes())
                .setIdentity(identity.serialized())
                .setTlsCertHash(own.hash());
        GossipMessage.Builder message =
                GossipMessage.newBuilder().setTag(GossipMessage.Tag.EMPTY).setConn(introduction);
        stream.sendMessage(SignedGossipMessage.signed(message.build(), identity).wire());
        heard.join();
    }

    /** Sends a response that nobody has asked for, and returns when it has left or the stream has ended. */
    public void respond(int blocks, int bytesOfBlock) {
        RemoteStateResponse.Builder response = RemoteStateResponse.newBuilder();
        ByteString block = UnsafeByteOperations.unsafeWrap(new byte[bytesOfBlock]);
        IntStream.range(0, blocks)
                .forEach(number ->
                        response.addPayloadsBuilder().setSeqNum(number).setData(block));
        GossipMessage message = GossipMessage.newBuilder()
                .setTag(GossipMessage.Tag.CHAN_OR_ORG)
                .setChannel(ByteString.copyFromUtf8(Network.CHANNEL.name()))
                .setStateResponse(response)
                .build();
        stream.sendMessage(
                Envelope.newBuilder().setPayload(message.toByteString()).build().toByteString());
        Await.until("the peer has read a state response", () -> stream.isReady() || ended.isDone());
    }

    /** Returns the status with which the peer has ended the stream, if it has. */
    public Optional<Status> end() {
        return Optional.ofNullable(ended.getNow(null));
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
