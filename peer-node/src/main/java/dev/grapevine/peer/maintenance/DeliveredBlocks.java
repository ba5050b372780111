package dev.grapevine.peer.maintenance;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.base.settings.ConnectionKeys;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.comm.grpc.ClientChannels;
import dev.grapevine.comm.grpc.tls.TlsTrust;
import dev.grapevine.crypto.BlockVerdict;
import dev.grapevine.crypto.NetworkTrust;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.ledger.repair.BlockSupply;
import dev.grapevine.node.NodeOptions;
import dev.grapevine.peer.config.LoadedOptions;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.state.OrdererEndpoint;
import dev.grapevine.state.deliver.AddressOverride;
import dev.grapevine.state.deliver.DeliverConfig;
import dev.grapevine.state.deliver.SeekRequest;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.orderer.AtomicBroadcastGrpc;
import org.hyperledger.fabric.protos.orderer.DeliverResponse;
import org.hyperledger.fabric.protos.peer.DeliverGrpc;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the blocks that a repair needs by Deliver, from other peers and from ordering nodes. It needs neither the ledger nor gossip, so it
 * also serves a stopped peer. For one thread, which it blocks.
 */
final class DeliveredBlocks implements BlockSupply, AutoCloseable {
    private static final long TIMEOUT_SECONDS = 30;

    private final LoadedOptions options;
    private final List<String> members;
    private final NetworkTrust trust;
    private final SecureRandom random = new SecureRandom();
    private final Map<Node, ManagedChannel> connections = new HashMap<>();

    /** The node that has sent the last block is asked first. */
    private @Nullable Node helpful;

    private record Node(String address, List<ByteString> tlsRoots, boolean isOrderer) {}

    /** Also asks {@code members}, which are the addresses of the channel's peers that gossip knows. */
    DeliveredBlocks(LoadedOptions options, List<String> members) {
        this.options = options;
        this.members = members;
        this.trust = new NetworkTrust(options.nodeOptions().msp());
    }

    @Override
    public Block fetch(Wanted wanted) throws IOException {
        List<String> answers = new ArrayList<>();
        for (Node node : nodes(wanted.newest())) {
            try {
                Block block = ask(node, wanted.newest().channel(), wanted.number());
                check(block, wanted);
                helpful = node;
                return block;
            } catch (IOException | StatusRuntimeException | IllegalArgumentException | CompletionException e) {
                answers.add(node.address() + ": " + Printable.of(Printable.reason(e)));
            }
        }
        throw new IOException(answers.isEmpty() ? "no other node is known" : String.join("; ", answers));
    }

    /** Peers come first, which spares the ordering service. */
    private List<Node> nodes(ChannelConfig config) {
        List<ByteString> roots = new ArrayList<>(
                options.nodeOptions().tls().map(NodeOptions.Tls::roots).orElse(List.of()));
        List<String> peers = new ArrayList<>(members);
        peers.addAll(options.get(MembershipKeys.BOOTSTRAP));
        config.application().organisations().values().forEach(organisation -> {
            roots.addAll(organisation.msp().tlsAuthorityPems());
            organisation.anchorPeers().forEach(anchor -> peers.add(anchor.toString()));
        });
        peers.removeAll(List.of(options.get(MembershipKeys.ENDPOINT), options.get(MembershipKeys.EXTERNAL_ENDPOINT)));
        List<OrdererEndpoint> orderers = AddressOverride.apply(
                new DeliverConfig(options.settings()).addressOverrides(), OrdererEndpoint.of(config));
        return Stream.of(
                        Stream.ofNullable(helpful),
                        peers.stream().map(address -> new Node(address, roots, false)),
                        orderers.stream().map(orderer -> new Node(orderer.address(), orderer.tlsRoots(), true)))
                .flatMap(nodes -> nodes)
                .distinct()
                .toList();
    }

    private Block ask(Node node, ChannelId channel, long number) throws IOException {
        byte[] nonce = new byte[SeekRequest.NONCE_BYTES];
        random.nextBytes(nonce);
        Envelope request = SeekRequest.sign(
                        channel,
                        SeekRequest.only(number),
                        options.nodeOptions().identity(),
                        Instant.now(),
                        ByteString.copyFrom(nonce),
                        options.nodeOptions()
                                .tls()
                                .map(tls -> tls.client().hash())
                                .orElse(ByteString.EMPTY))
                .join();
        // The answers of a peer and of an ordering node are the same on the wire.
        MethodDescriptor<Envelope, DeliverResponse> deliver = node.isOrderer()
                ? AtomicBroadcastGrpc.getDeliverMethod()
                : AtomicBroadcastGrpc.getDeliverMethod().toBuilder()
                        .setFullMethodName(DeliverGrpc.getDeliverMethod().getFullMethodName())
                        .build();
        ClientCall<Envelope, DeliverResponse> call = connections
                .computeIfAbsent(node, this::connect)
                .newCall(deliver, CallOptions.DEFAULT.withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS));
        try {
            Iterator<DeliverResponse> answers = ClientCalls.blockingServerStreamingCall(call, request);
            DeliverResponse answer = answers.hasNext() ? answers.next() : DeliverResponse.getDefaultInstance();
            if (!answer.hasBlock()) {
                throw new IOException(answer.getStatus().toString());
            }
            return answer.getBlock();
        } finally {
            call.cancel("only one block is wanted", null);
        }
    }

    private ManagedChannel connect(Node node) {
        Endpoint address = Endpoint.parse(node.address())
                .accepted()
                .orElseThrow(() -> new IllegalArgumentException("not host:port"));
        return ClientChannels.to(
                        address,
                        options.nodeOptions()
                                .tls()
                                .map(tls -> ClientChannels.tlsForOneConnection(
                                        Optional.of(tls.client().keyManager()),
                                        TlsTrust.ofPem(node.tlsRoots()).servers()))
                                .orElse(null))
                .maxInboundMessageSize(options.get(ConnectionKeys.MAX_RECV_MSG_SIZE))
                .build();
    }

    /** The hash chain does not cover the orderers' signatures, which this peer will serve to others. */
    private void check(Block block, Wanted wanted) throws IOException {
        if (!wanted.fits().test(block)) {
            throw new IOException("its block does not fit this ledger's hash chain");
        }
        if (wanted.number() > 0) {
            ChannelId channel = wanted.signers().channel();
            if (trust.config(channel)
                    .filter(known -> known.sequence() == wanted.signers().sequence())
                    .isEmpty()) {
                trust.apply(channel, wanted.signers(), wanted.number() - 1);
            }
            if (!(trust.verifyBlock(channel, wanted.number(), block.toByteString()) instanceof BlockVerdict.Verified)) {
                throw new IOException("its block is not signed by the ordering service");
            }
        }
    }

    @Override
    public void close() {
        connections.values().forEach(ManagedChannel::shutdownNow);
    }
}
