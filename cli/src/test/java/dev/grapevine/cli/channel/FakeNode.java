package dev.grapevine.cli.channel;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.admin.AdminGrpc;
import dev.grapevine.proto.admin.AdminRequest;
import dev.grapevine.proto.admin.AdminResponse;
import dev.grapevine.proto.admin.ChallengeRequest;
import dev.grapevine.proto.admin.ChallengeResponse;
import dev.grapevine.proto.admin.ChannelAgreement;
import dev.grapevine.proto.admin.ChannelStatusResponse;
import dev.grapevine.proto.admin.PeerList;
import dev.grapevine.proto.admin.SharedMapUse;
import dev.grapevine.proto.admin.SharedValues;
import dev.grapevine.proto.admin.SignedAdminRequest;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.discovery.DiscoveryGrpc;
import org.hyperledger.fabric.protos.discovery.Error;
import org.hyperledger.fabric.protos.discovery.Peer;
import org.hyperledger.fabric.protos.discovery.PeerMembershipResult;
import org.hyperledger.fabric.protos.discovery.Peers;
import org.hyperledger.fabric.protos.discovery.QueryResult;
import org.hyperledger.fabric.protos.discovery.Response;
import org.hyperledger.fabric.protos.discovery.SignedRequest;
import org.hyperledger.fabric.protos.gossip.AliveMessage;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.Member;
import org.hyperledger.fabric.protos.gossip.Properties;
import org.hyperledger.fabric.protos.gossip.StateInfo;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;
import org.hyperledger.fabric.protos.orderer.AtomicBroadcastGrpc;
import org.hyperledger.fabric.protos.orderer.BroadcastResponse;
import org.hyperledger.fabric.protos.peer.QueryPendingSnapshotsResponse;
import org.hyperledger.fabric.protos.peer.SignedSnapshotRequest;
import org.hyperledger.fabric.protos.peer.SnapshotGrpc;
import org.hyperledger.fabric.protos.peer.SnapshotRequest;

/** A node and an ordering service on one port of this machine, with one answer to each question. */
final class FakeNode implements AutoCloseable {
    final List<String> calls = new CopyOnWriteArrayList<>();
    private final Map<String, ByteString> shared = new ConcurrentHashMap<>();
    volatile int acceptedEnvelopes = Integer.MAX_VALUE;
    /** How many envelopes make a block, at which they are answered. */
    volatile int batch = 1;

    volatile long differentFrom = Long.MAX_VALUE;
    /** The only block with another validation code. */
    volatile long differentAt = -1;
    /** False for a ledger that began before Fabric v1.4.2. */
    volatile boolean commitHashes = true;
    /** The first block that it has not validated. */
    volatile long validatedHeight = Long.MAX_VALUE;

    volatile ChannelAgreement agreement = ChannelAgreement.getDefaultInstance();
    /** Number of its first block: later ones are behind a snapshot. */
    volatile long first;

    /** As if it were a plain Fabric peer, which has no Admin service. */
    volatile boolean plainFabric;
    /** As if the caller satisfied the Writers of the channel, but not its Readers. */
    volatile boolean refusingStatus;
    /** Whether there is a peer that tells its address in its own organisation only. */
    volatile boolean hidden;
    /** As if the caller might not write to the channel, or the node were not in it. */
    volatile boolean denyingDiscovery;

    volatile boolean refusingProposals;
    volatile boolean ignoringProposals;

    private static final int HIDDEN = 3;

    /** The answers to the next requests for the list of peers; an empty list stands for an outage. Without any, it acts like a Go peer. */
    final Queue<PeerList> peerLists = new ConcurrentLinkedQueue<>();

    private final Server server;
    private final String address;

    FakeNode() throws IOException {
        server = NettyServerBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0),
                        InsecureServerCredentials.create())
                .addService(new FakeEndorser(this))
                .addService(new Discovery())
                .addService(new Admin())
                .addService(new Snapshots())
                .addService(new Broadcast())
                .build()
                .start();
        address = "127.0.0.1:" + server.getPort();
    }

    String address() {
        return address;
    }

    @Override
    public void close() {
        server.shutdownNow();
    }

    static <T> void answer(StreamObserver<T> client, T answer) {
        client.onNext(answer);
        client.onCompleted();
    }

    private final class Snapshots extends SnapshotGrpc.SnapshotImplBase {
        @Override
        public void generate(SignedSnapshotRequest signed, StreamObserver<Empty> client) {
            note("snapshot", signed, client);
        }

        @Override
        public void cancel(SignedSnapshotRequest signed, StreamObserver<Empty> client) {
            note("no snapshot", signed, client);
        }

        private void note(String what, SignedSnapshotRequest signed, StreamObserver<Empty> client) {
            try {
                SnapshotRequest request = SnapshotRequest.parseFrom(signed.getRequest());
                calls.add(what + " " + request.getChannelId() + " " + request.getBlockNumber());
                answer(client, Empty.getDefaultInstance());
            } catch (InvalidProtocolBufferException e) {
                throw new AssertionError(e);
            }
        }

        @Override
        public void queryPendings(SignedSnapshotRequest signed, StreamObserver<QueryPendingSnapshotsResponse> client) {
            answer(
                    client,
                    QueryPendingSnapshotsResponse.newBuilder()
                            .addBlockNumbers(70)
                            .build());
        }
    }

    private final class Discovery extends DiscoveryGrpc.DiscoveryImplBase {
        @Override
        public void discover(SignedRequest request, StreamObserver<Response> client) {
            if (denyingDiscovery) {
                answer(
                        client,
                        Response.newBuilder()
                                .addResults(QueryResult.newBuilder()
                                        .setError(Error.newBuilder().setContent("access denied")))
                                .build());
                return;
            }
            PeerMembershipResult members = PeerMembershipResult.newBuilder()
                    .putPeersByOrg(
                            "Org1MSP",
                            Peers.newBuilder()
                                    .addPeers(peer(0))
                                    .addPeers(peer(1))
                                    .addAllPeers(hidden ? List.of(peer(HIDDEN)) : List.of())
                                    .build())
                    .putPeersByOrg(
                            "Org2MSP", Peers.newBuilder().addPeers(peer(2)).build())
                    .build();
            answer(
                    client,
                    Response.newBuilder()
                            .addResults(QueryResult.newBuilder().setMembers(members))
                            .build());
        }

        private static Peer peer(int number) {
            return Peer.newBuilder()
                    .setIdentity(identity("peer" + number).toByteString())
                    .setMembershipInfo(envelope(GossipMessage.newBuilder()
                            .setAliveMsg(AliveMessage.newBuilder()
                                    .setMembership(Member.newBuilder()
                                            .setEndpoint(number == HIDDEN ? "" : "peer" + number + ":7051")))))
                    .setStateInfo(envelope(GossipMessage.newBuilder()
                            .setStateInfo(StateInfo.newBuilder()
                                    .setProperties(Properties.newBuilder().setLedgerHeight(7)))))
                    .build();
        }

        private static org.hyperledger.fabric.protos.gossip.Envelope envelope(GossipMessage.Builder message) {
            return SignedGossipMessage.unsigned(message.build()).envelope();
        }
    }

    private final class Admin extends AdminGrpc.AdminImplBase {
        @Override
        public void challenge(ChallengeRequest request, StreamObserver<ChallengeResponse> client) {
            answer(client, ChallengeResponse.getDefaultInstance());
        }

        @Override
        public void listPeers(SignedAdminRequest signed, StreamObserver<PeerList> client) {
            PeerList next = peerLists.poll();
            if (next == null) {
                super.listPeers(signed, client);
            } else if (next.getPeersCount() == 0) {
                client.onError(Status.UNAVAILABLE
                        .withDescription("the peer is stopping")
                        .asException());
            } else {
                answer(client, next);
            }
        }

        @Override
        public void channelStatus(SignedAdminRequest signed, StreamObserver<ChannelStatusResponse> client) {
            if (refusingStatus) {
                client.onError(Status.PERMISSION_DENIED
                        .withDescription("not-a-reader: Readers is not satisfied")
                        .asException());
                return;
            }
            if (plainFabric) {
                client.onError(Status.UNIMPLEMENTED.asException());
                return;
            }
            answer(
                    client,
                    ChannelStatusResponse.newBuilder()
                            .setMspId("Org1MSP")
                            .setAgreement(agreement)
                            .setLeader(PkiId.of(identity("peer1")).bytes())
                            .build());
        }

        @Override
        public void useSharedMap(SignedAdminRequest signed, StreamObserver<SharedValues> client) {
            try {
                SharedMapUse use = AdminRequest.parseFrom(signed.getPayload()).getSharedMapUse();
                calls.add(use.getScope() + " " + use.getMap() + " " + use.getTimeToLive());
                if (use.hasValue()) {
                    shared.put(use.getKey(), use.getValue());
                } else if (use.getRemove()) {
                    shared.remove(use.getKey());
                }
                answer(client, SharedValues.newBuilder().putAllValues(shared).build());
            } catch (InvalidProtocolBufferException e) {
                throw new AssertionError(e);
            }
        }

        @Override
        public void leaveChannel(SignedAdminRequest signed, StreamObserver<AdminResponse> client) {
            try {
                String channel = AdminRequest.parseFrom(signed.getPayload())
                        .getLeaveChannel()
                        .getChannel();
                calls.add("leave " + channel);
                if (channel.equals("lab")) {
                    answer(client, AdminResponse.getDefaultInstance());
                } else {
                    client.onError(Status.NOT_FOUND
                            .withDescription("not in channel " + channel)
                            .asException());
                }
            } catch (InvalidProtocolBufferException e) {
                throw new AssertionError(e);
            }
        }
    }

    private static SerializedIdentity identity(String certificate) {
        return SerializedIdentity.newBuilder()
                .setMspid("Org1MSP")
                .setIdBytes(ByteString.copyFromUtf8(certificate))
                .build();
    }

    private final class Broadcast extends AtomicBroadcastGrpc.AtomicBroadcastImplBase {
        @Override
        public StreamObserver<Envelope> broadcast(StreamObserver<BroadcastResponse> client) {
            return new StreamObserver<>() {
                private int accepted;

                @Override
                public void onNext(Envelope envelope) {
                    accepted++;
                    if (accepted % batch == 0) {
                        IntStream.rangeClosed(accepted - batch + 1, accepted).forEach(this::answer);
                    }
                }

                private void answer(int number) {
                    boolean good = number <= acceptedEnvelopes;
                    client.onNext(BroadcastResponse.newBuilder()
                            .setStatus(
                                    good
                                            ? org.hyperledger.fabric.protos.common.Status.SUCCESS
                                            : org.hyperledger.fabric.protos.common.Status.FORBIDDEN)
                            .setInfo(good ? "" : "enough")
                            .build());
                }

                @Override
                public void onError(Throwable failure) {
                    // The client hangs up when it has what it wants.
                }

                @Override
                public void onCompleted() {
                    // Nothing is held open.
                }
            };
        }
    }
}
