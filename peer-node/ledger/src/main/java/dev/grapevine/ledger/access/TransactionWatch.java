package dev.grapevine.ledger.access;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.store.ValidatedBlock;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** The transactions that somebody waits for. A block costs nothing while nobody does. */
final class TransactionWatch {
    private final RocksLedger ledger;
    private final Set<Awaited> awaited = ConcurrentHashMap.newKeySet();

    private record Awaited(ByteString id, CompletableFuture<TransactionStatus> status) {}

    TransactionWatch(RocksLedger ledger) {
        this.ledger = ledger;
        ledger.onValidated(this::validated);
        ledger.onChange(this::giveUp);
    }

    /** Done when a transaction of this id is committed from now on. The watch ends when the caller completes or cancels the future. */
    CompletableFuture<TransactionStatus> await(String id) {
        CompletableFuture<TransactionStatus> status = new CompletableFuture<>();
        Awaited entry = new Awaited(ByteString.copyFromUtf8(id), status);
        awaited.add(entry);
        CompletableFuture<TransactionStatus> unused = status.whenComplete((done, failure) -> awaited.remove(entry));
        return status;
    }

    private void validated(ValidatedBlock block) {
        if (awaited.isEmpty()) {
            return;
        }
        Map<ByteString, Integer> places = new HashMap<>();
        for (int index = 0; index < block.transactionIds().size(); index++) {
            places.putIfAbsent(block.transactionIds().get(index), index);
        }
        awaited.forEach(entry -> {
            Integer index = places.get(entry.id());
            if (index != null) {
                entry.status()
                        .complete(new TransactionStatus(
                                new Height(block.number(), index),
                                CommittedBlock.code(block.codes().byteAt(index))));
            }
        });
    }

    /** Ends all waiting if no more verdicts will come. */
    void giveUp() {
        if (!awaited.isEmpty()) {
            ledger.obstacle()
                    .ifPresent(why -> awaited.forEach(
                            entry -> entry.status().completeExceptionally(new ReadRefusedException(why))));
        }
    }
}
