package dev.grapevine.replication.agreement;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.RecordingMeters;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.admin.OrganisationAgreement;
import dev.grapevine.state.Ledger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Metadata;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.Payload;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.jspecify.annotations.Nullable;

/** A peer of the organisation "Own" in virtual time, beside modelled peers that respond to state requests. Each block has one transaction. */
final class ModelledChannel {
    final Peer own = new Peer("Own", "self");
    final Set<MspId> organisations = new TreeSet<>(Set.of(own.organisation));
    final RecordingMeters meters = new RecordingMeters();
    private final VirtualTime time = new VirtualTime(1);
    private final VirtualTime.Node node = time.newNode();
    private final Map<PkiId, Peer> peers = new LinkedHashMap<>();
    final NavigableSet<Long> disputed = new TreeSet<>();
    boolean comparableHashes = true;
    long validatedHeight = Long.MAX_VALUE;
    /** The number of responses that were left to state transfer. */
    int unclaimed;

    private Optional<String> reportedFork = Optional.empty();
    private AgreementWatch watch = create(DisagreementFile.none());

    /** A peer's ledger and behaviour. */
    static final class Peer {
        final MspId organisation;
        final String endpoint;
        /** The blocks whose transaction is not valid. */
        final Map<Long, TxValidationCode> codes = new TreeMap<>();

        final List<Long> requests = new ArrayList<>();
        long height = 1000;
        /** The first block that it has. Like a Go peer, it does not announce that. */
        long first;

        long otherWritesFrom = Long.MAX_VALUE;
        boolean hasHashes = true;
        boolean sendsTransactions = true;
        boolean alive = true;
        Duration delay = Duration.ofMillis(10);
        UnaryOperator<ByteString> tampering = UnaryOperator.identity();

        Peer(String organisation, String endpoint) {
            this.organisation = new MspId(organisation);
            this.endpoint = endpoint;
        }

        PkiId id() {
            return new PkiId(ByteString.copyFromUtf8(endpoint));
        }

        Peer invalidates(long block) {
            codes.put(block, TxValidationCode.MVCC_READ_CONFLICT);
            return this;
        }

        ByteString block(long number) {
            List<?> history = codes.entrySet().stream()
                    .filter(code -> code.getKey() <= number)
                    .toList();
            ByteString hash = Sha256.of(ByteString.copyFromUtf8(number + " " + history + (number >= otherWritesFrom)));
            int code = codes.getOrDefault(number, TxValidationCode.VALID).getNumber();
            Block.Builder block = Block.newBuilder();
            block.getHeaderBuilder().setNumber(number);
            if (sendsTransactions) {
                block.getDataBuilder().addData(ByteString.copyFromUtf8("transaction"));
            }
            block.getMetadataBuilder()
                    .addMetadata(ByteString.EMPTY)
                    .addMetadata(ByteString.EMPTY)
                    .addMetadata(ByteString.copyFrom(new byte[] {(byte) code}))
                    .addMetadata(ByteString.EMPTY);
            if (hasHashes && number > 0) {
                block.getMetadataBuilder()
                        .addMetadata(
                                Metadata.newBuilder().setValue(hash).build().toByteString());
            }
            return tampering.apply(block.build().toByteString());
        }
    }

    Peer add(String organisation) {
        Peer peer = new Peer(organisation, "peer" + peers.size() + ":7051");
        organisations.add(peer.organisation);
        peers.put(peer.id(), peer);
        return peer;
    }

    void start() {
        start(DisagreementFile.none());
    }

    /** Starts or restarts the peer. */
    void start(DisagreementFile file) {
        watch.stop();
        watch = create(file);
        watch.start();
    }

    void runSeconds(long seconds) {
        time.runFor(Duration.ofSeconds(seconds));
    }

    String fork() {
        return watch.fork().orElse("");
    }

    String unrefutedFork() {
        return reportedFork.orElse("");
    }

    OrganisationAgreement with(String organisation) {
        return watch.report().getOrganisationsList().stream()
                .filter(entry -> entry.getMspId().equals(organisation))
                .findFirst()
                .orElseThrow();
    }

    int requests() {
        return peers.values().stream().mapToInt(peer -> peer.requests.size()).sum();
    }

    private AgreementWatch create(DisagreementFile file) {
        return new AgreementWatch(
                new AgreementPorts(
                        new ChannelId("lab"),
                        own.organisation,
                        node,
                        node,
                        meters,
                        new OwnLedger(),
                        () -> organisations,
                        () -> live().stream().map(ChannelPeer::organisation).collect(Collectors.toSet()),
                        this::live,
                        this::respond,
                        fork -> reportedFork = fork),
                file,
                Duration.ofSeconds(4));
    }

    private List<ChannelPeer> live() {
        return peers.values().stream()
                .filter(peer -> peer.alive)
                .map(peer -> new ChannelPeer(
                        new NetworkMember(peer.id(), peer.endpoint, "", ByteString.EMPTY, 0),
                        peer.organisation,
                        peer.height,
                        0,
                        List.of()))
                .toList();
    }

    private void respond(SignedGossipMessage request, PkiId id) {
        Peer peer = Objects.requireNonNull(peers.get(id));
        long number = request.message().getStateRequest().getStartSeqNum();
        peer.requests.add(number);
        GossipMessage.Builder response =
                GossipMessage.newBuilder().setNonce(request.message().getNonce());
        response.getStateResponseBuilder()
                .addAllPayloads(
                        number < peer.first
                                ? List.of()
                                : List.of(Payload.newBuilder()
                                        .setData(peer.block(number))
                                        .build()));
        node.schedule(peer.delay, () -> unclaimed += watch.handle(id, response.build()) ? 0 : 1);
    }

    private final class OwnLedger implements Ledger {
        @Override
        public long height() {
            return own.height;
        }

        @Override
        public long validatedHeight() {
            return Math.min(own.height, validatedHeight);
        }

        @Override
        public long first() {
            return own.first;
        }

        @Override
        public ByteString lastHash() {
            return ByteString.EMPTY;
        }

        @Override
        public boolean hasComparableCommitHashes() {
            return comparableHashes;
        }

        @Override
        public NavigableSet<Long> disputedBlocks() {
            return disputed;
        }

        @Override
        public void append(VerifiedBlock block, Consumer<@Nullable Throwable> done) {
            throw new AssertionError("a comparison must not write to the ledger");
        }

        @Override
        public void read(
                long first,
                long last,
                long maxBytes,
                BiConsumer<@Nullable List<ByteString>, @Nullable Throwable> done) {
            node.execute(() -> done.accept(List.of(own.block(first)), null));
        }
    }
}
