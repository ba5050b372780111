package dev.grapevine.services.deliver;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.ledger.privatedata.PrivateDataListener;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.ChannelPrivateData;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.ledger.rwset.TxPvtReadWriteSet;
import org.hyperledger.fabric.protos.peer.BlockAndPrivateData;
import org.hyperledger.fabric.protos.peer.DeliverResponse;

/**
 * The responses of {@code DeliverWithPrivateData}. Commits do not wait for private data, so the wait is here: a block is held back until the
 * sets that its client may have are in, or have been missing for a while.
 *
 * @param patience how long after its commit a block may be held back
 * @param implicitForAll whether every reader gets the implicit collections of this organisation, as on a Go peer
 */
public record PrivateDataResponses(Clock clock, Duration patience, boolean implicitForAll)
        implements DeliverService.Responses<DeliverResponse> {
    private static final Duration MAX_PATIENCE = Duration.ofSeconds(10);

    /** Cuts the patience to ten seconds. */
    public PrivateDataResponses {
        patience = Collections.min(List.of(patience, MAX_PATIENCE));
    }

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
        return response(
                common.getBlockAndPrivateData().getBlock(),
                chain.privateData()
                        .map(data ->
                                data.forClient(number, members -> chain.satisfies(client, members), implicitForAll))
                        .orElse(Map.of()));
    }

    private static DeliverResponse response(Block block, Map<Long, TxPvtReadWriteSet> sets) {
        return DeliverResponse.newBuilder()
                .setBlockAndPrivateData(
                        BlockAndPrivateData.newBuilder().setBlock(block).putAllPrivateDataMap(sets))
                .build();
    }

    @Override
    public Optional<DeliverService.Hold> hold(long number, DeliverChain chain, SignedData client, Runnable wake) {
        return chain.privateData().flatMap(data -> {
            if (data.isPending(number)) {
                return Optional.of(UntilSettled.of(data, number, wake));
            }
            Supplier<Optional<Instant>> missingSince =
                    () -> data.missingSince(number, members -> chain.satisfies(client, members), implicitForAll);
            return missingSince
                    .get()
                    .map(since -> Math.min(
                            patience.toMillis(),
                            Duration.between(clock.instant(), since.plus(patience))
                                    .toMillis()))
                    .filter(millis -> millis > 0)
                    .map(millis ->
                            new Wait(data, number, () -> missingSince.get().isEmpty(), millis, wake));
        });
    }

    /** The chain wakes the stream as blocks are validated, and the private data wakes it at the end of an import. */
    private record UntilSettled(ChannelPrivateData data, long number, Runnable unsubscribe)
            implements DeliverService.Hold {
        static UntilSettled of(ChannelPrivateData data, long number, Runnable wake) {
            return new UntilSettled(data, number, data.listen(new PrivateDataListener() {
                @Override
                public void listChanged() {
                    wake.run();
                }
            }));
        }

        @Override
        public boolean isOver() {
            return !data.isPending(number);
        }

        @Override
        public void close() {
            unsubscribe.run();
        }
    }

    private static final class Wait implements DeliverService.Hold {
        private final BooleanSupplier complete;
        private final CompletableFuture<Boolean> timeout;
        private final Runnable unsubscribe;

        Wait(ChannelPrivateData data, long number, BooleanSupplier complete, long millis, Runnable wake) {
            this.complete = complete;
            this.timeout = new CompletableFuture<Boolean>().completeOnTimeout(true, millis, TimeUnit.MILLISECONDS);
            CompletableFuture<Void> unused = timeout.thenRun(wake);
            this.unsubscribe = data.listen(new PrivateDataListener() {
                @Override
                public void arrived(SetId set, List<ByteString> keys) {
                    if (set.place().block() == number) {
                        wake.run();
                    }
                }
            });
        }

        @Override
        public boolean isOver() {
            return timeout.isDone() || complete.getAsBoolean();
        }

        @Override
        public void close() {
            timeout.cancel(false);
            unsubscribe.run();
        }
    }
}
