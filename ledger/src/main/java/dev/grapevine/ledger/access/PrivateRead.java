package dev.grapevine.ledger.access;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.privatedata.PrivateDataListener;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.ChannelPrivateData;
import dev.grapevine.ledger.simulator.Simulator;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.statedb.ChannelState;
import dev.grapevine.proto.Sha256;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The read of one private key. Commits do not wait for private data, so a read of a value that is on its way waits a moment. */
final class PrivateRead implements PrivateDataListener {
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private final RocksLedger ledger;
    private final Executor readers;
    private final Space collection;
    private final ByteString key;
    private final CompletableFuture<Optional<PrivateKeyValue>> result = new CompletableFuture<>();

    PrivateRead(RocksLedger ledger, Executor readers, Space collection, ByteString key) {
        this.ledger = ledger;
        this.readers = readers;
        this.collection = collection;
        this.key = key;
    }

    /** @throws IllegalStateException if the ledger has no current state or no private data, or the collection is not defined */
    static ChannelPrivateData of(RocksLedger ledger, Space collection) {
        ChannelState unused = ledger.currentState();
        ChannelPrivateData data =
                ledger.privateData().orElseThrow(() -> new IllegalStateException("this ledger stores no private data"));
        if (!data.exists(collection)) {
            throw new IllegalStateException(
                    "chaincode '" + collection.namespace().toStringUtf8() + "' has no collection '"
                            + collection.collection().toStringUtf8() + "'");
        }
        return data;
    }

    CompletableFuture<Optional<PrivateKeyValue>> begin() {
        Runnable stop = ledger.privateData().map(data -> data.listen(this)).orElse(() -> {});
        look(() -> CompletableFuture.delayedExecutor(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                .execute(() -> look(null)));
        return result.whenComplete((value, failure) -> stop.run());
    }

    @Override
    public void arrived(SetId set, List<ByteString> keys) {
        if (set.collection().equals(collection) && keys.contains(key)) {
            look(() -> {});
        }
    }

    /** @param ifMissing run if the value is still missing; null to give up then */
    private void look(@Nullable Runnable ifMissing) {
        try {
            readers.execute(() -> {
                try {
                    read(ifMissing);
                } catch (RuntimeException e) {
                    result.completeExceptionally(e);
                }
            });
        } catch (RejectedExecutionException stopping) {
            result.completeExceptionally(stopping);
        }
    }

    private void read(@Nullable Runnable ifMissing) {
        Optional<StateEntry> value = of(ledger, collection).value(collection, key);
        Optional<StateEntry> hash =
                value.isPresent() ? value : ledger.currentState().get(collection, Sha256.of(key));
        if (value.isPresent() || hash.isEmpty()) {
            result.complete(
                    value.map(entry -> new PrivateKeyValue(key.toStringUtf8(), entry.value(), entry.version())));
        } else if (ifMissing != null) {
            ifMissing.run();
        } else {
            throw new IllegalStateException(Simulator.notAvailable(hash.get().version(), null));
        }
    }
}
