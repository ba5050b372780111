package dev.grapevine.replication.agreement;

import com.google.protobuf.ByteString;
import dev.grapevine.base.BoundedMap;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.state.ResultRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.Payload;

/** Reads the validation result of a block from this peer's ledger, and requests it from another peer. */
final class BlockResults {
    static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int REMEMBERED_TIMEOUTS = 64;

    /** The outcome of a comparison of one block. */
    sealed interface Outcome {}

    /** Both peers have validated the block. */
    record Pair(BlockResult own, BlockResult theirs) implements Outcome {}

    /** The block could not be compared. */
    enum Failure implements Outcome {
        /** The other peer has responded without a block, as it does for those before its snapshot or pruning. */
        MISSING,
        /** The other peer has not responded in time, or one of the peers has no result for the block. */
        NO_RESULT
    }

    private record Request(PkiId peer, long nonce) {}

    private record Pending(Scheduler.Timer timeout, BlockResult own, Consumer<Outcome> next) {}

    private final AgreementPorts ports;
    private final ChannelId channel;
    private final Map<Request, Pending> pending = new HashMap<>();
    private final Map<Request, Boolean> timedOut = BoundedMap.ofLastPut(REMEMBERED_TIMEOUTS);
    private boolean stopped;

    BlockResults(AgreementPorts ports) {
        this.ports = ports;
        this.channel = ports.channel();
    }

    /** The number of blocks that have their final result here. A rebuild lowers it, although the old results are still served. */
    long height() {
        return Math.min(ports.ledger().height(), ports.ledger().validatedHeight());
    }

    /** Whether this peer has a block and has validated it. */
    boolean has(long number) {
        return number >= ports.ledger().first() && number < height();
    }

    void own(long number, Consumer<Optional<BlockResult>> next) {
        ports.ledger().read(number, number, 1, (blocks, failure) -> {
            if (stopped) {
                return;
            }
            if (blocks == null || blocks.isEmpty() || !has(number)) {
                next.accept(Optional.empty());
            } else {
                parse(number, blocks.get(0), next);
            }
        });
    }

    /** Fetches both results of a block. Unless the channel is stopped first, {@code next} is called exactly once. */
    void both(PkiId peer, long number, Consumer<Outcome> next) {
        own(
                number,
                own -> own.ifPresentOrElse(
                        result -> request(peer, result, next), () -> next.accept(Failure.NO_RESULT)));
    }

    private void request(PkiId peer, BlockResult own, Consumer<Outcome> next) {
        Request request = new Request(peer, ports.scheduler().random().nextLong());
        Scheduler.Timer timeout = ports.scheduler().schedule(TIMEOUT, () -> {
            pending.remove(request);
            timedOut.put(request, true);
            next.accept(Failure.NO_RESULT);
        });
        pending.put(request, new Pending(timeout, own, next));
        GossipMessage message = GossipMessage.newBuilder()
                .setNonce(request.nonce())
                .setChannel(channel.bytes())
                .setTag(GossipMessage.Tag.CHAN_OR_ORG)
                .setStateRequest(ResultRequest.of(own.number()))
                .build();
        ports.send().accept(SignedGossipMessage.unsigned(message), peer);
    }

    /** Handles a message if it is the response to one of these requests, and returns whether it was. */
    boolean handle(PkiId sender, GossipMessage message) {
        if (!message.hasStateResponse()) {
            return false;
        }
        Request request = new Request(sender, message.getNonce());
        Pending waiting = pending.remove(request);
        if (waiting == null) {
            return timedOut.remove(request) != null;
        }
        waiting.timeout().cancel();
        List<Payload> payloads = message.getStateResponse().getPayloadsList();
        if (payloads.isEmpty()) {
            waiting.next().accept(Failure.MISSING);
            return true;
        }
        BlockResult own = waiting.own();
        parse(
                own.number(),
                payloads.get(0).getData(),
                theirs -> waiting.next()
                        .accept(theirs.<Outcome>map(result -> pair(own, result)).orElse(Failure.NO_RESULT)));
        return true;
    }

    /** Results are stored, so their size must not be the other peer's choice. */
    private static Outcome pair(BlockResult own, BlockResult theirs) {
        if (!own.headerHash().equals(theirs.headerHash())) {
            return new Pair(
                    own,
                    new BlockResult(
                            own.number(), theirs.headerHash(), new ClaimedVerdict(ByteString.EMPTY, ByteString.EMPTY)));
        }
        boolean wellFormed = theirs.verdict().codes().size()
                        == own.verdict().codes().size()
                && theirs.verdict().commitHash().size() <= own.headerHash().size();
        return wellFormed ? new Pair(own, theirs) : Failure.NO_RESULT;
    }

    private void parse(long number, ByteString block, Consumer<Optional<BlockResult>> next) {
        ports.workers().submit(() -> BlockResult.parse(number, block), (result, failure) -> {
            if (!stopped) {
                next.accept(result == null ? Optional.empty() : result);
            }
        });
    }

    void stop() {
        stopped = true;
        pending.values().forEach(waiting -> waiting.timeout().cancel());
        pending.clear();
    }
}
