package dev.grapevine.services.deliver;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.ledger.privatedata.PrivateDataListener;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.ChannelPrivateData;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.ledger.rwset.TxPvtReadWriteSet;
import org.hyperledger.fabric.protos.peer.BlockAndPrivateData;
import org.hyperledger.fabric.protos.peer.DeliverResponse;

/**
 * The responses of {@code DeliverWithPrivateData}. Commits do not wait for private data, so the wait is here: a block is held back until the
 * sets that its client may have are in. If one stays missing and its loss is not accepted, the stream ends.
 *
 * @param patience how long after its commit a block may be held back
 * @param implicitForAll whether every reader gets the implicit collections of this organisation, as on a Go peer
 */
public record PrivateDataResponses(Clock clock, Duration patience, boolean implicitForAll)
        implements DeliverService.Responses<DeliverResponse> {

    @Override
    public DeliverResponse status(Status status) {
        return DeliverResponse.newBuilder().setStatus(status).build();
    }

    @Override
    public DeliverResponse block(Block block) {
        return response(block, Map.of());
    }

    @Override
    public DeliverResponse encode(DeliverResponse common) {
        return block(SharedResponses.encoded(common.getBlockAndPrivateData().getBlock()));
    }

    /** The write sets are read for each client, so that no cache can outlive a purge or a membership. */
    @Override
    public DeliverResponse forClient(DeliverResponse common, long number, DeliverChain chain, SignedData client) {
        Block block = common.getBlockAndPrivateData().getBlock();
        return response(
                block,
                chain.privateData()
                        .map(data -> data.allForClient(
                                number,
                                () -> decoded(block),
                                members -> chain.satisfies(client, members),
                                implicitForAll))
                        .orElse(Map.of()));
    }

    private static Block decoded(Block encoded) {
        try {
            return Block.parseFrom(encoded.toByteString());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("a serialised block does not parse", e);
        }
    }

    private static DeliverResponse response(Block block, Map<Long, TxPvtReadWriteSet> sets) {
        return DeliverResponse.newBuilder()
                .setBlockAndPrivateData(
                        BlockAndPrivateData.newBuilder().setBlock(block).putAllPrivateDataMap(sets))
                .build();
    }

    @Override
    public Optional<DeliverService.Hold> hold(long number, DeliverChain chain, SignedData client, Runnable wake) {
        Predicate<Policy> mayHave = members -> chain.satisfies(client, members);
        return chain.privateData()
                .filter(data -> data.isPending(number) || millisLeft(data, number, mayHave) > 0)
                .map(data -> new Wait(data, number, mayHave, wake));
    }

    /** Returns for how much longer a block waits for its missing write sets; 0 or less if it does not. */
    private long millisLeft(ChannelPrivateData data, long number, Predicate<Policy> mayHave) {
        return data.missingSince(number, mayHave, implicitForAll)
                .map(since -> Duration.between(clock.instant(), since.plus(patience)))
                .map(left -> Math.min(patience.toMillis(), left.toMillis()))
                .orElse(0L);
    }

    /** Waits until the peer knows which write sets a block lacks, and then for those. The chain wakes the stream as blocks are validated. */
    private final class Wait implements DeliverService.Hold {
        private final ChannelPrivateData data;
        private final long number;
        private final Predicate<Policy> mayHave;
        private final CompletableFuture<Boolean> timeout = new CompletableFuture<>();
        private final Runnable unsubscribe;
        private boolean isTimed;

        Wait(ChannelPrivateData data, long number, Predicate<Policy> mayHave, Runnable wake) {
            this.data = data;
            this.number = number;
            this.mayHave = mayHave;
            CompletableFuture<Void> unused = timeout.thenRun(wake);
            this.unsubscribe = data.listen(new PrivateDataListener() {
                @Override
                public void arrived(SetId set, List<ByteString> keys) {
                    if (set.block() == number) {
                        wake.run();
                    }
                }

                @Override
                public void listChanged() {
                    wake.run();
                }
            });
        }

        @Override
        public boolean isOver() {
            if (data.isPending(number)) {
                return false;
            }
            long millis = timeout.isDone() ? 0 : millisLeft(data, number, mayHave);
            if (millis > 0 && !isTimed) {
                isTimed = true;
                CompletableFuture<Boolean> unused = timeout.completeOnTimeout(true, millis, TimeUnit.MILLISECONDS);
            }
            return millis <= 0;
        }

        @Override
        public void close() {
            timeout.cancel(false);
            unsubscribe.run();
        }
    }
}
