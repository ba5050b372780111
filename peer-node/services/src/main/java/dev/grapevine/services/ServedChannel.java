package dev.grapevine.services;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.chaincode.proposal.EndorsingChannel;
import dev.grapevine.crypto.NetworkTrust;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.ledger.access.MomentTask;
import dev.grapevine.ledger.archive.BlockPendingException;
import dev.grapevine.ledger.archive.BlockReader;
import dev.grapevine.ledger.archive.ServedBlocks;
import dev.grapevine.ledger.blockstore.BlockMemory;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.blockstore.StoredBlock;
import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.lifecycle.Operation;
import dev.grapevine.ledger.pvtstore.ChannelPrivateData;
import dev.grapevine.ledger.simulator.LedgerMoment;
import dev.grapevine.ledger.statedb.ChannelState;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.services.deliver.DeliverChain;
import dev.grapevine.state.Lag;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.hyperledger.fabric.protos.common.Block;

/** A channel as the services see it: its ledger, its configuration, and who may use which of its resources. Safe from any thread. */
public final class ServedChannel implements EndorsingChannel {
    /** Fabric's name for the right to read whole blocks. */
    public static final String BLOCK_EVENTS = "event/Block";

    private final RocksLedger ledger;
    private final ChannelLedger readable;
    private final Executor readers;
    private final NetworkTrust trust;
    private final AccessControl access;
    private volatile Lag lag = Lag.NONE;

    /** @param readers where the questions to {@link #readable} are answered */
    public ServedChannel(RocksLedger ledger, Executor readers, NetworkTrust trust, AccessControl access) {
        this.ledger = ledger;
        this.readers = readers;
        this.readable = new ChannelLedger(ledger, readers);
        this.trust = trust;
        this.access = access;
    }

    public ChannelId id() {
        return ledger.channel();
    }

    /** The ledger itself, whose methods may wait for the disk. */
    public RocksLedger ledger() {
        return ledger;
    }

    /** The ledger as programs and the gateway read it: by futures and streams. */
    public ChannelLedger readable() {
        return readable;
    }

    /** Whether the peer knows its state to be outdated. */
    public Lag lag() {
        return lag;
    }

    public void setLag(Lag now) {
        lag = now;
    }

    /** Runs a read of the current state, as {@link MomentTask#read} does. */
    public <T> CompletableFuture<T> read(Function<LedgerMoment, T> read) {
        return MomentTask.read(ledger::moment, readers, read);
    }

    /** The threads that may read the ledger. */
    public Executor readers() {
        return readers;
    }

    /** The stored blocks. */
    public Chain chain() {
        return ledger.chain();
    }

    /** Returns the blocks that clients get, which include the archived ones. */
    public ServedBlocks blocks() {
        return ledger.blocks();
    }

    /** Reads a block. The result is empty if its number lies beyond the height, and fails if it lies before {@link ServedBlocks#first}. */
    public CompletableFuture<Optional<Block>> block(long number) {
        BlockReader reader = blocks().reader();
        return BlockPendingException.awaitingOn(
                readers, () -> reader.blockOrRefuse(number).map(bytes -> parse(bytes, false)));
    }

    /** Reads the newest configuration block. The result is empty if that precedes the ledger's snapshot. */
    public CompletableFuture<Optional<ByteString>> configBlock() {
        BlockReader reader = blocks().reader();
        return BlockPendingException.awaitingOn(readers, () -> {
            reader.admit(chain().lastConfig());
            return chain().configBlock();
        });
    }

    private static Block parse(ByteString bytes, boolean isSliced) {
        try {
            return isSliced ? StoredBlock.slice(bytes) : StoredBlock.parse(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("a stored block does not parse", e);
        }
    }

    /** Says why the blocks before the first served block are missing. */
    public String beginning() {
        return "The ledger is " + truncation();
    }

    /** Returns the end of such a sentence. Clients match its words, so they are Fabric's for every ledger that began with a snapshot. */
    public String truncation() {
        return (chain().hasBegunWithSnapshot() ? "bootstrapped from a snapshot" : "pruned")
                + ". First available block = [" + blocks().first() + "]";
    }

    /**
     * The world state after the last block.
     *
     * @throws NoStateException if this peer has no state, saying why
     */
    public ChannelState state() {
        return ledger.currentState();
    }

    @Override
    public ChannelConfig config() {
        return trust.config(id()).orElseThrow(() -> new NoStateException(id() + " has no configuration"));
    }

    @Override
    public LedgerMoment moment() {
        return ledger.moment();
    }

    @Override
    public Object revision() {
        return state().revision();
    }

    @Override
    public String name() {
        return id().name();
    }

    @Override
    public boolean hasTransaction(ByteString id) {
        return state().hasTransaction(id);
    }

    /** Why a caller may not use a resource of the channel, such as {@code gateway/Submit}; empty if the caller may. */
    public Optional<Rejection> authorise(String resource, SignedData caller) {
        return access.checkChannel(id(), resource, caller);
    }

    /** Returns Fabric's refusal if the creator of a proposal is no valid member of the channel. */
    public Optional<Rejection> checkMember(SignedData creator) {
        return access.checkMember(id().name(), creator);
    }

    /** Whether a caller, whose signature has been checked, satisfies the member policy of a collection. */
    public boolean satisfies(SignedData caller, Policy members) {
        return trust.satisfies(id(), caller.identity(), members);
    }

    /** The chain for one stream whose client needs the right to a resource. */
    public DeliverChain forReadersOf(String resource) {
        return new DeliverChain() {
            private final BlockReader reader = blocks().streamReader(BlockMemory.CLIENT);

            @Override
            public Object identity() {
                return ledger;
            }

            @Override
            public long height() {
                return chain().height();
            }

            @Override
            public boolean isClosed() {
                return ledger.isClosed();
            }

            @Override
            public long settledHeight() {
                return ledger.settledHeight();
            }

            @Override
            public boolean serves(long number) {
                return ledger.serves(number);
            }

            @Override
            public long first() {
                return blocks().first();
            }

            @Override
            public long firstLocal() {
                return chain().first();
            }

            @Override
            public Block block(long number) {
                return parse(reader.blockOrRefuse(number).orElseThrow(), true);
            }

            @Override
            public void release() {
                reader.close();
            }

            @Override
            public Runnable onChange(Runnable listener) {
                return ledger.onChange(listener);
            }

            @Override
            public Optional<ChannelPrivateData> privateData() {
                ledger.conditions().require(Operation.PRIVATE);
                return ledger.privateData();
            }

            @Override
            public boolean satisfies(SignedData client, Policy members) {
                return ServedChannel.this.satisfies(client, members);
            }

            @Override
            public long configSequence() {
                return config().sequence();
            }

            @Override
            public Optional<Rejection> authorise(SignedData request) {
                return ServedChannel.this.authorise(resource, request);
            }

            @Override
            public Optional<Rejection> authoriseAgain(SignedData request) {
                return access.checkChannelAgain(id(), resource, request);
            }

            @Override
            public Optional<Instant> expiry(SignedData request) {
                return access.expiry(id(), request);
            }
        };
    }
}
