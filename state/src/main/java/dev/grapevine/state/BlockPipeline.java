package dev.grapevine.state;

import com.google.protobuf.ByteString;
import dev.grapevine.base.large.HeapNeed;
import dev.grapevine.base.large.LargeArrays;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.time.Call;
import dev.grapevine.crypto.BlockEntrance;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.BlockVerdict;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The way of a block from any {@link BlockSource} to the ledger of one channel. On the loop only.
 *
 * <ol>
 *   <li>{@link #verify}: form, hashes and signatures are checked on a worker, once for each distinct block.
 *   <li>{@link #awaitConfiguration}: a block that was signed under a configuration still to come is held, and verified again then.
 *   <li>Order ({@link #addGossiped} and the methods after it): the verified block waits in the buffer for its turn.
 *   <li>Complete: the ledger claims the private data that is at hand for the block, and waits for none.
 *   <li>Append: {@link CommitPipeline} gives the blocks to the {@link Ledger}, which writes a block and its private data in one batch.
 * </ol>
 */
public final class BlockPipeline implements BlockEntrance {
    /** Blocks ahead of the chain that the buffer has places for. */
    private static final int REACH = 4096;
    /** Bytes of the embedding program's blocks that are verified at once. */
    private static final long MAX_PROGRAM_BYTES = 64L << 20;

    private static final long MIN_CHARGE_BYTES = 4096;

    final StateContext context;
    final SettingValues config;
    final Ledger ledger;
    final PayloadBuffer buffer;
    final PrematureBlocks premature;
    final BlockAdmission admission;
    final RangeTable requested = new RangeTable();
    final StreamClaim lane = new StreamClaim();
    final ChannelHalt halt;
    private final ConfigurationGate gate;
    private final CommitPipeline commits;
    private final List<BiConsumer<BlockSource, VerifiedBlock>> onVerified = new ArrayList<>();
    private final List<Runnable> onHalt = new ArrayList<>();
    private Function<PkiId, String> peerName = PkiId::toString;
    private Supplier<String> ordererName = () -> "";
    private long programBytes;

    /**
     * @param ledger holds at least the block that the channel was joined with
     * @throws IllegalArgumentException if the ledger is empty
     */
    public BlockPipeline(StateContext context, SettingValues config, Ledger ledger, ConfigurationGate gate) {
        if (ledger.height() == 0) {
            throw new IllegalArgumentException("the ledger of " + context.channel()
                    + " is empty; store the block the channel was joined with before starting state transfer");
        }
        this.context = context;
        this.config = config;
        this.ledger = ledger;
        this.gate = gate;
        this.premature = new PrematureBlocks(context.waiting());
        this.buffer = new PayloadBuffer(ledger.height(), REACH, context.waiting(), this::evicted);
        this.halt = new ChannelHalt(context.channel(), this::forget);
        this.commits = new CommitPipeline(context, ledger, buffer, gate, halt);
        this.admission = new BlockAdmission(context, config, buffer, commits, lane, halt);
        commits.onProgress(admission::roomMade);
    }

    /**
     * Stage 1: verifies a block under the configuration in force.
     *
     * @param number the number that the source claims
     * @param whenHeld run if the block has to wait for a configuration
     * @param done told the verdict once, on the loop; {@link BlockVerdict.Premature} if the block was not held or has lost its place
     */
    public void verify(
            BlockSource source, long number, ByteString block, Runnable whenHeld, Consumer<BlockVerdict> done) {
        long inForce = gate.inForce();
        long height = ledger.height();
        context.blocks().verify(context.channel(), inForce, number, block, verdict -> {
            if (!(verdict instanceof BlockVerdict.Premature early)) {
                done.accept(verdict);
            } else if (inForce != gate.inForce()) {
                verify(source, number, block, whenHeld, done);
            } else {
                // A copy, since the block may be a small slice of a large message, and only the block is counted.
                ByteString own =
                        block.size() < LargeArrays.LARGE ? ByteString.copyFrom(block.asReadOnlyByteBuffer()) : block;
                awaitConfiguration(new PrematureBlocks.Held(source, number, own, early, done), height, whenHeld);
            }
        });
    }

    /** Stage 2: holds a block, unless the first {@code height} blocks show that the configuration it names does not exist. */
    private void awaitConfiguration(PrematureBlocks.Held held, long height, Runnable whenHeld) {
        Optional<Rejection> falsehood = held.falsehood(height, gate.inForce());
        if (falsehood.isPresent()) {
            held.done().accept(new BlockVerdict.Refused(falsehood.get()));
        } else if (held.source() == BlockSource.PROGRAM || halt.isHalted()) {
            held.giveUp();
        } else {
            whenHeld.run();
            premature.hold(held);
        }
    }

    /** Sends the blocks that waited for the configuration now in force back to stage 1. */
    public void configurationApplied() {
        verifyAgain(gate.inForce() + 1);
    }

    private void verifyAgain(long configurationsBelow) {
        for (PrematureBlocks.Held held : premature.release(configurationsBelow)) {
            verify(held.source(), held.number(), held.block(), () -> {}, held.done());
        }
    }

    @Override
    public void verifyGossiped(long number, ByteString block, Runnable whenHeld, Consumer<BlockVerdict> done) {
        verify(BlockSource.GOSSIP, number, block, whenHeld, done);
    }

    /** Stage 3 for gossip, which is turned away when it is far ahead of the chain. */
    @Override
    public boolean addGossiped(VerifiedBlock block, PkiId sender) {
        return admission.gossiped(block, announce(BlockSource.GOSSIP, sender, peerName.apply(sender), block));
    }

    /** Stage 3 for state transfer, which has asked only for blocks that have room. */
    void addTransferred(VerifiedBlock block, PkiId sender) {
        admission.push(block, announce(BlockSource.STATE_TRANSFER, sender, peerName.apply(sender), block));
    }

    /**
     * Stage 3 for the ordering service, whose stream is held back while the buffer is full.
     *
     * @param whenRoom run once, when the next block may come: possibly before this method returns, never after a halt
     */
    public void addDelivered(VerifiedBlock block, Runnable whenRoom) {
        lane.brought(block.number(), context.scheduler().nanoTime());
        admission.delivered(block, announce(BlockSource.ORDERING_SERVICE, null, ordererName.get(), block), whenRoom);
    }

    /** Stage 3 for the embedding program, which is treated like gossip. */
    public void addFromProgram(VerifiedBlock block) {
        admission.gossiped(block, announce(BlockSource.PROGRAM, null, "", block));
    }

    /** Stages 1 and 3 for the embedding program. {@code done} is told the block's number, or why the block was not taken. */
    public void addFromProgram(long number, ByteString block, Consumer<Verdict<Long>> done) {
        long charge = Math.max(block.size(), MIN_CHARGE_BYTES);
        if (programBytes > 0 && programBytes + charge > MAX_PROGRAM_BYTES) {
            done.accept(Verdict.rejected(
                    "verification-backlog", "too many blocks are being verified; wait for earlier calls to complete"));
            return;
        }
        programBytes += charge;
        Consumer<Verdict<Long>> finish = outcome -> {
            programBytes -= charge;
            done.accept(outcome);
        };
        verify(BlockSource.PROGRAM, number, block, () -> {}, verdict -> {
            if (verdict instanceof BlockVerdict.Verified verified) {
                compareAndAdmit(verified.block(), finish);
            } else {
                finish.accept(Verdict.rejected(verdict.result().rejection()));
            }
        });
    }

    /** The comparison comes first, because an admitted block is also disseminated. */
    private void compareAndAdmit(VerifiedBlock block, Consumer<Verdict<Long>> done) {
        long number = block.number();
        if (number < ledger.first() || number >= ledger.height()) {
            VerifiedBlock known =
                    buffer.get(number).or(() -> commits.appending(number)).orElse(block);
            done.accept(admitIfEqual(block, known.headerHash()));
            return;
        }
        Call.<List<ByteString>>make(
                context.scheduler()::execute,
                answer -> ledger.read(number, number, 1, answer),
                (stored, failure) -> done.accept(Optional.ofNullable(stored)
                        .flatMap(blocks -> blocks.stream().findFirst())
                        .flatMap(BlockHash::ofHeaderIn)
                        .map(hash -> admitIfEqual(block, hash))
                        .orElseGet(() -> Verdict.rejected(
                                "unreadable-block",
                                "the stored block " + number + " cannot be read for a comparison"))));
    }

    private Verdict<Long> admitIfEqual(VerifiedBlock block, ByteString knownHash) {
        return block.headerHash().equals(knownHash)
                ? admitFromProgram(block)
                : Verdict.rejected(
                        "different-block",
                        "this peer has another block " + block.number() + ", although the orderers have signed both");
    }

    private Verdict<Long> admitFromProgram(VerifiedBlock block) {
        addFromProgram(block);
        if (Long.compareUnsigned(block.number(), buffer.next()) < 0 || buffer.holds(block.number())) {
            return Verdict.accepted(block.number());
        }
        return halt.isHalted()
                ? Verdict.rejected(
                        "halted", "the channel has halted: " + halt.reason().orElseThrow())
                : Verdict.rejected(
                        "too-far-ahead",
                        "the buffer has no room for block " + block + " while the height is " + ledger.height()
                                + "; add it again later");
    }

    private Ledger.Arrival announce(BlockSource source, @Nullable PkiId peer, String sender, VerifiedBlock block) {
        onVerified.forEach(listener -> context.scheduler().attempt(() -> listener.accept(source, block)));
        return new Ledger.Arrival(source, peer, sender, context.scheduler().nanoTime());
    }

    /** Moves on every block that can move, whatever has kept it until now. */
    void resume() {
        verifyAgain(ledger.height());
        commits.settle();
    }

    private void evicted() {
        commits.lost();
    }

    /** A halted channel commits nothing more, and other channels need the memory. */
    private void forget() {
        buffer.clear();
        premature.clear();
        admission.clear();
        onHalt.forEach(context.scheduler()::execute);
    }

    @Override
    public long gossipLimit() {
        return admission.gossipLimit();
    }

    @Override
    public boolean isRequested(long number) {
        return requested.covers(number);
    }

    @Override
    public boolean awaitsFromOrderer(long number) {
        return Long.compareUnsigned(number, buffer.next()) < 0
                || buffer.holds(number)
                || lane.willBring(number, context.scheduler().nanoTime());
    }

    /** Sets who knows whether a block of the orderer's stream is arriving or being verified. */
    public void watchStream(BooleanSupplier isArriving) {
        lane.watch(isArriving);
    }

    /** Sets who knows the addresses of the peers, and of the orderer whose stream is open. */
    public void nameSenders(Function<PkiId, String> peers, Supplier<String> orderer) {
        peerName = peers;
        ordererName = orderer;
    }

    /** Returns the arrivals of the newest blocks that the ledger has got, by their numbers. */
    public Map<Long, Ledger.Arrival> newestArrivals() {
        return commits.newestArrivals();
    }

    /** Why the channel commits nothing more; empty while it commits. */
    public Optional<String> haltReason() {
        return halt.reason();
    }

    /** Whether the channel commits nothing more until the peer is restarted. */
    public boolean isHalted() {
        return halt.isHalted();
    }

    /** Whether the ledger takes blocks. After a failed or hanging append, only a successful one shows that. */
    public boolean canCommit() {
        return halt.reason().isEmpty() && !commits.isHanging();
    }

    /** Adds a listener that is told when the channel has halted or stopped. */
    public void onHalt(Runnable listener) {
        onHalt.add(listener);
    }

    /** Notes that an orderer offers a block that is too large to be received. Nothing proves that, so the channel does not halt for good. */
    public void cannotReceive(long number, long size) {
        halt.meanwhile(HeapNeed.tooLarge(number, size, context.waiting().largestBlock()));
    }

    /** The size of the largest block that this peer commits. */
    public long largestBlock() {
        return context.waiting().largestBlock();
    }

    /** Whether the next block is here, so that only this peer's own work keeps the chain from growing. */
    public boolean hasWaitingBlocks() {
        return !commits.isIdle() || buffer.peek() != null;
    }

    /** Adds a listener for every block that reaches stage 3, before the buffer takes or refuses the block. */
    public void onVerified(BiConsumer<BlockSource, VerifiedBlock> listener) {
        onVerified.add(listener);
    }

    /** Adds a listener for every block that has become durable, in order. */
    public void onCommit(Consumer<VerifiedBlock> listener) {
        commits.onCommit(listener);
    }

    /** Adds a listener that is told when a buffered block had to be given up and must be fetched again. */
    public void onLost(Runnable listener) {
        commits.onLost(listener);
    }

    /** Adds a listener that is told when blocks have left the buffer or become durable. */
    void onProgress(Runnable listener) {
        commits.onProgress(listener);
    }

    /** Takes no more blocks; appends under way go on. */
    public void stop() {
        halt.quietly();
        commits.stop();
    }
}
