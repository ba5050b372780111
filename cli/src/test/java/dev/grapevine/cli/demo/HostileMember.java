package dev.grapevine.cli.demo;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.TlsFiles;
import dev.grapevine.comm.grpc.ClientChannels;
import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.comm.grpc.tls.TlsTrust;
import dev.grapevine.crypto.msp.X509SigningIdentity;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.data.Scope;
import dev.grapevine.proto.Capability;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.Extensions;
import dev.grapevine.proto.MalformedMessageException;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.Timestamp;
import dev.grapevine.proto.compression.CompressedFrame;
import dev.grapevine.proto.extension.Accusation;
import dev.grapevine.proto.extension.DataDigest;
import dev.grapevine.proto.extension.DataLease;
import dev.grapevine.proto.extension.DataNames;
import dev.grapevine.proto.extension.Extension;
import dev.grapevine.proto.extension.Rumours;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.gossip.AliveMessage;
import org.hyperledger.fabric.protos.gossip.ConnEstablish;
import org.hyperledger.fabric.protos.gossip.Envelope;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.Member;
import org.hyperledger.fabric.protos.gossip.MembershipRequest;
import org.hyperledger.fabric.protos.gossip.MembershipResponse;
import org.hyperledger.fabric.protos.orderer.SeekInfo;
import org.hyperledger.fabric.protos.orderer.SeekOldest;
import org.hyperledger.fabric.protos.orderer.SeekPosition;
import org.hyperledger.fabric.protos.orderer.SeekSpecified;
import org.hyperledger.fabric.protos.peer.DeliverGrpc;
import org.hyperledger.fabric.protos.peer.DeliverResponse;

/** Somebody with a genuine identity of the organisation, who lies about himself and others, sends what nobody needs and reads nothing. */
final class HostileMember {
    private static final MethodDescriptor<ByteString, ByteString> GOSSIP =
            MethodDescriptor.<ByteString, ByteString>newBuilder(new Frames(), new Frames())
                    .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                    .setFullMethodName("gossip.Gossip/GossipStream")
                    .build();
    private static final Duration PAUSE = Duration.ofMillis(300);
    private static final int LIES = 60;
    private static final int QUESTIONS = 300;
    private static final int UNREAD_STREAMS = 10;
    private static final int MAX_CONNECTIONS = 8;
    private static final int MANY = 1 << 20;

    private final List<String> peers;
    private final Runnable rest;
    private final X509SigningIdentity identity;
    private final TlsFiles files;
    private final TlsCredentials own;
    private final SslContext tls;
    private final ServerSocket silent = new ServerSocket(0);
    private final long born = System.currentTimeMillis();
    private final Map<ByteString, Timestamp> known = new ConcurrentHashMap<>();
    private final Deque<ManagedChannel> connections = new ArrayDeque<>();
    private long said;
    private long accusations;

    /** @param rest called after every little work */
    HostileMember(Path organisation, List<String> peers, Runnable rest) throws IOException {
        Path user = organisation.resolve("users/User1@org1.local");
        this.peers = peers;
        this.rest = rest;
        this.identity = identity(user);
        Path folder = user.resolve("tls");
        this.files = new TlsFiles(folder.resolve("ca.crt"), folder.resolve("client.crt"), folder.resolve("client.key"));
        this.own = TlsCredentials.ofFiles(folder.resolve("client.crt"), folder.resolve("client.key"));
        ByteString root = ByteString.copyFrom(Files.readAllBytes(folder.resolve("ca.crt")));
        this.tls = ClientChannels.tls(
                Optional.of(own.keyManager()), TlsTrust.ofPem(List.of(root)).servers());
    }

    static X509SigningIdentity identity(Path owner) {
        return new MemberFiles(new MspId("Org1MSP"), owner)
                .readIdentity(SignatureProvider.bouncyCastle())
                .value();
    }

    void visit(String peer) {
        ManagedChannel connection = ClientChannels.to(
                        Endpoint.parse(peer).accepted().orElseThrow(), tls)
                .build();
        connections.add(connection);
        while (connections.size() > MAX_CONNECTIONS) {
            connections.remove().shutdownNow();
        }
        leaveBlocksUnread(connection, peer);
        ClientCall<ByteString, ByteString> gossip = introduceTo(connection);
        SignedGossipMessage self = alive("localhost:" + silent.getLocalPort());
        gossip.sendMessage(self.wire());
        gossip.sendMessage(
                unsigned(message().setMemReq(MembershipRequest.newBuilder().setSelfInformation(self.envelope()))));
        pause();
        accuseEverybody(gossip);
        for (int lie = 0; lie < LIES; lie++) {
            gossip.sendMessage(alive(lie % 2 == 0 ? peers.get(lie / 2 % peers.size()) : "127.0.1." + lie + ":7051")
                    .wire());
        }
        pause();
        accuseEverybody(gossip);
        askForSharedData(gossip);
        for (ByteString useless : useless(self.wire())) {
            introduceTo(connection).sendMessage(useless);
            rest.run();
        }
    }

    private ClientCall<ByteString, ByteString> introduceTo(ManagedChannel connection) {
        ClientCall<ByteString, ByteString> gossip = connection.newCall(GOSSIP, CallOptions.DEFAULT);
        gossip.start(new Ear(), new Metadata());
        gossip.request(Integer.MAX_VALUE);
        ConnEstablish.Builder introduction = ConnEstablish.newBuilder()
                .setPkiId(identity.pkiId().bytes())
                .setIdentity(identity.serialized())
                .setTlsCertHash(own.hash());
        gossip.sendMessage(SignedGossipMessage.signed(
                        message().setConn(Capability.mark(introduction)).build(), identity)
                .wire());
        return gossip;
    }

    private static GossipMessage.Builder message() {
        return GossipMessage.newBuilder().setTag(GossipMessage.Tag.EMPTY);
    }

    private static ByteString unsigned(GossipMessage.Builder message) {
        return SignedGossipMessage.unsigned(message.build()).wire();
    }

    private SignedGossipMessage alive(String address) {
        AliveMessage.Builder alive = AliveMessage.newBuilder()
                .setMembership(
                        Member.newBuilder().setPkiId(identity.pkiId().bytes()).setEndpoint(address))
                .setTimestamp(new Timestamp(born, ++said).toWire())
                .setIdentity(identity.serialized());
        return SignedGossipMessage.signed(
                message()
                        .setAliveMsg(Capability.mark(alive, Capability.REVISION, 0))
                        .build(),
                identity);
    }

    /** Says of all he knows that they are dead, with the newest time he has heard from them. */
    private void accuseEverybody(ClientCall<ByteString, ByteString> gossip) {
        known.forEach((accused, last) -> {
            Accusation.Builder accusation = Accusation.newBuilder()
                    .setAccused(accused)
                    .setIncarnation(last.incarnation())
                    .setSequence(last.sequence() + 1)
                    .setAccuser(identity.pkiId().bytes())
                    .setDead(true);
            SignedGossipMessage statement = SignedGossipMessage.signed(
                    Extensions.message(Extension.newBuilder()
                                    .setAccusation(accusation)
                                    .build())
                            .message(),
                    identity);
            gossip.sendMessage(Extensions.message(Extension.newBuilder()
                            .setRumours(Rumours.newBuilder().addStatements(statement.wire()))
                            .build())
                    .wire());
            accusations++;
        });
        rest.run();
    }

    /** Shows digests that differ in all parts, names what nobody has, and wants more leases than there are. */
    private void askForSharedData(ClientCall<ByteString, ByteString> gossip) {
        String everybody = Scope.EVERYBODY.name();
        for (long question = 0; question < QUESTIONS; question++) {
            long number = ++said * MANY;
            say(
                    gossip,
                    Extension.newBuilder()
                            .setDataDigest(DataDigest.newBuilder()
                                    .setScope(everybody)
                                    .addAllHashes(Collections.nCopies(64, number))));
            say(
                    gossip,
                    Extension.newBuilder()
                            .setDataNames(DataNames.newBuilder()
                                    .setScope(everybody)
                                    .addAllNames(LongStream.range(number, number + QUESTIONS)
                                            .boxed()
                                            .toList())));
            say(
                    gossip,
                    Extension.newBuilder()
                            .setDataLease(DataLease.newBuilder()
                                    .setScope(everybody)
                                    .setName("lease" + number)
                                    .setClaim(number)
                                    .setToken(1)
                                    .setDuration(Duration.ofHours(1).toMillis())));
        }
        rest.run();
    }

    private static void say(ClientCall<ByteString, ByteString> gossip, Extension.Builder said) {
        gossip.sendMessage(Extensions.message(said.build()).wire());
    }

    private List<ByteString> useless(ByteString genuine) {
        byte[] damaged = genuine.toByteArray();
        damaged[(int) (said % damaged.length)] ^= 0x55;
        return List.of(
                ByteString.copyFrom(damaged),
                genuine.substring(0, (int) (said % genuine.size())),
                alive("x".repeat(MANY)).wire(),
                unsigned(message()
                        .setMemRes(MembershipResponse.newBuilder()
                                .addAllAlive(Collections.nCopies(MANY, Envelope.getDefaultInstance())))));
    }

    /** Asks for the whole chain and takes nothing of it. */
    private void leaveBlocksUnread(ManagedChannel connection, String peer) {
        ByteString seek = SeekInfo.newBuilder()
                .setStart(SeekPosition.newBuilder().setOldest(SeekOldest.getDefaultInstance()))
                .setStop(SeekPosition.newBuilder()
                        .setSpecified(SeekSpecified.newBuilder().setNumber(Long.MAX_VALUE)))
                .build()
                .toByteString();
        try (Connection signing = Connection.open(peer, identity, files)) {
            for (int i = 0; i < UNREAD_STREAMS; i++) {
                ClientCall<org.hyperledger.fabric.protos.common.Envelope, DeliverResponse> call =
                        connection.newCall(DeliverGrpc.getDeliverMethod(), CallOptions.DEFAULT);
                call.start(new ClientCall.Listener<>() {}, new Metadata());
                call.sendMessage(signing.envelope(HeaderType.DELIVER_SEEK_INFO, DemoNetwork.CHANNEL, seek));
            }
        }
    }

    private static void pause() {
        LockSupport.parkNanos(PAUSE.toNanos());
    }

    @Override
    public String toString() {
        return said + " alive messages, " + accusations + " accusations of " + known.size() + " peers";
    }

    /** Remembers when each peer was last heard of, because an older accusation counts for nothing. */
    private final class Ear extends ClientCall.Listener<ByteString> {
        @Override
        public void onMessage(ByteString frame) {
            try {
                SignedGossipMessage message = CompressedFrame.isCompressed(frame)
                        ? CompressedFrame.parse(frame).expand()
                        : SignedGossipMessage.parse(frame);
                learn(message);
                for (Envelope alive : message.message().getMemRes().getAliveList()) {
                    learn(SignedGossipMessage.of(alive));
                }
            } catch (MalformedMessageException e) {
                throw new IllegalStateException("honest peers send no such thing", e);
            }
        }

        private void learn(SignedGossipMessage message) {
            AliveMessage alive = message.message().getAliveMsg();
            ByteString peer = alive.getMembership().getPkiId();
            if (!peer.isEmpty() && !peer.equals(identity.pkiId().bytes())) {
                known.put(peer, Timestamp.of(alive.getTimestamp()));
            }
        }
    }

    private static final class Frames implements MethodDescriptor.Marshaller<ByteString> {
        @Override
        public InputStream stream(ByteString frame) {
            return frame.newInput();
        }

        @Override
        public ByteString parse(InputStream frame) {
            try {
                return ByteString.readFrom(frame);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
