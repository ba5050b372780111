package dev.grapevine.peer;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.ValidIdentity;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.ledger.chain.Chain;
import dev.grapevine.ledger.chain.ChainInfo;
import dev.grapevine.ledger.chain.ChannelState;
import dev.grapevine.ledger.chain.RocksLedger;
import dev.grapevine.ledger.chain.SnapshotRequests;
import dev.grapevine.ledger.definition.Definitions;
import dev.grapevine.peer.trust.ConfiguredTrust;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import dev.grapevine.services.AccessControl;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.deliver.DeliverChain;
import dev.grapevine.services.gateway.GatewayChannel;
import dev.grapevine.services.plan.EndorsedChannel;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockchainInfo;
import org.hyperledger.fabric.protos.common.Config;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.discovery.ConfigResult;
import org.hyperledger.fabric.protos.peer.ProcessedTransaction;

/** A channel that this node serves to clients: its ledger, and who may read it. Safe from any thread. */
final class OpenChannel implements ServedChannel, EndorsedChannel {
    private static final String BLOCK_EVENTS = "event/Block";

    private final RocksLedger ledger;
    private final ChannelLedger readable;
    private final ConfiguredTrust trust;
    private final AccessControl access;
    private final String resource;

    private OpenChannel(
            RocksLedger ledger, ChannelLedger readable, ConfiguredTrust trust, AccessControl access, String resource) {
        this.ledger = ledger;
        this.readable = readable;
        this.trust = trust;
        this.access = access;
        this.resource = resource;
    }

    /** @param readers where questions of programs are answered */
    OpenChannel(RocksLedger ledger, Executor readers, ConfiguredTrust trust, AccessControl access) {
        this(ledger, new ChannelLedger(ledger, readers), trust, access, BLOCK_EVENTS);
    }

    /** The same chain for those who may use another resource of the channel than whole blocks. */
    DeliverChain forUsersOf(String other) {
        return new OpenChannel(ledger, readable, trust, access, other);
    }

    /** The same for users of a resource who come through the gateway. */
    GatewayChannel gateway(String method) {
        return new GatewayChannel(forUsersOf(method), readable, configuration(), this::state);
    }

    RocksLedger ledger() {
        return ledger;
    }

    ChannelLedger readable() {
        return readable;
    }

    private Chain chain() {
        return ledger.chain();
    }

    @Override
    public ChannelId id() {
        return ledger.channel();
    }

    @Override
    public long height() {
        return chain().height();
    }

    @Override
    public long settledHeight() {
        return ledger.settledHeight();
    }

    @Override
    public long first() {
        return chain().first();
    }

    @Override
    public Block block(long number) {
        return chain().block(number)
                .map(OpenChannel::parse)
                .orElseThrow(() -> new IllegalStateException(id() + " has no block " + number));
    }

    private static Block parse(ByteString bytes) {
        try {
            return Block.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("a stored block does not parse", e);
        }
    }

    @Override
    public Runnable onChange(Runnable listener) {
        return ledger.onChange(listener);
    }

    @Override
    public ChannelConfig configuration() {
        return trust.config(id()).orElseThrow(() -> new IllegalStateException(id() + " has no configuration"));
    }

    @Override
    public long configSequence() {
        return configuration().sequence();
    }

    @Override
    public Optional<Rejection> authorise(SignedData request) {
        return access.checkChannel(id(), resource, request);
    }

    @Override
    public Optional<Instant> expiry(SignedData request) {
        return trust.crypto().validate(request.identity()).accepted().map(ValidIdentity::notAfter);
    }

    @Override
    public BlockchainInfo info() {
        ChainInfo info = chain().info();
        BlockchainInfo.Builder answer = BlockchainInfo.newBuilder()
                .setHeight(info.height())
                .setCurrentBlockHash(info.currentHash())
                .setPreviousBlockHash(info.previousHash());
        if (first() > 0) {
            answer.getBootstrappingSnapshotInfoBuilder().setLastBlockInSnapshot(first() - 1);
        }
        return answer.build();
    }

    @Override
    public Optional<Block> blockByHash(ByteString headerHash) {
        return chain().blockByHash(headerHash).map(OpenChannel::parse);
    }

    @Override
    public Optional<Block> blockByTransaction(String transactionId) {
        return chain().blockByTransaction(transactionId).map(OpenChannel::parse);
    }

    @Override
    public Optional<ProcessedTransaction> transaction(String transactionId) {
        return chain().transaction(transactionId).map(stored -> {
            try {
                return ProcessedTransaction.newBuilder()
                        .setTransactionEnvelope(Envelope.parseFrom(stored.envelope()))
                        .setValidationCode(stored.code())
                        .build();
            } catch (InvalidProtocolBufferException e) {
                throw new IllegalStateException("a stored transaction does not parse", e);
            }
        });
    }

    @Override
    public long validatedHeight() {
        return ledger.validatedHeight();
    }

    @Override
    public Optional<String> obstacle() {
        return ledger.obstacle();
    }

    @Override
    public void rebuild(long from) {
        ledger.rebuild(from);
    }

    @Override
    public ChannelState state() {
        return ledger.currentState();
    }

    @Override
    public <T> T ofDefinitions(Function<Definitions, T> question) {
        return state().ofDefinitions(configuration(), question);
    }

    @Override
    public Optional<Block> configBlock() {
        return chain().configBlock().map(OpenChannel::parse);
    }

    @Override
    public Verdict<SnapshotRequests> snapshots() {
        String why = ledger.state()
                .map(state -> state.obstacle().orElse(""))
                .orElse("this peer does not validate transactions");
        return why.isEmpty()
                ? Verdict.accepted(ledger.snapshots().orElseThrow())
                : Verdict.rejected(
                        "no-state", "there is no world state of channel " + id() + " to take a snapshot of: " + why);
    }

    @Override
    public Config config() {
        return configuration().message();
    }

    @Override
    public ConfigResult discoveryConfig() {
        return DiscoveryConfiguration.of(configuration());
    }
}
