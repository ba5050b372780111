package dev.grapevine.ledger.access;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.lifecycle.Operation;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.store.ValidatedBlock;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/** The transactions that somebody waits for. A block costs nothing while nobody does. */
final class TransactionWatch {
    private final RocksLedger ledger;
    private final Executor readers;
    private final Set<Awaited> awaited = ConcurrentHashMap.newKeySet();

    private record Awaited(ByteString id, CompletableFuture<TransactionStatus> status) {}

    TransactionWatch(RocksLedger ledger, Executor readers) {
        this.readers = readers;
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
        if (awaited.isEmpty() || ledger.conditions().rule(Operation.BLOCKS).refuses()) {
            return;
        }
        Map<ByteString, Integer> places = new HashMap<>();
        for (int index = 0; index < block.transactionIds().size(); index++) {
            places.putIfAbsent(block.transactionIds().get(index), index);
        }
        awaited.forEach(entry -> {
            Integer index = places.get(entry.id());
            if (index != null) {
                TransactionStatus status = new TransactionStatus(
                        new Height(block.number(), index),
                        CommittedBlock.code(block.codes().byteAt(index)));
                if (status.code() == TxValidationCode.DUPLICATE_TXID) {
                    CompletableFuture<?> unused = entry.status()
                            .completeAsync(() -> firstStatus(entry.id()).orElse(status), readers);
                } else {
                    entry.status().complete(status);
                }
            }
        });
    }

    /** A transaction that went to two orderers may be in two blocks, and its status is that of the first. This reads the disk. */
    private Optional<TransactionStatus> firstStatus(ByteString id) {
        return ledger.chain()
                .position(id.toStringUtf8())
                .map(first -> new TransactionStatus(
                        new Height(first.block(), first.index()),
                        TxValidationCode.forNumber(ledger.chain().code(first))));
    }

    /** Ends all waiting if no more verdicts will come, or if they are not to be trusted. */
    void giveUp() {
        if (awaited.isEmpty()) {
            return;
        }
        Optional<RuntimeException> refusal = ledger.conditions()
                .strictest(Operation.BLOCKS)
                .filter(active -> active.rule(Operation.BLOCKS).refuses())
                .<RuntimeException>map(active -> active.refusal(Operation.BLOCKS))
                .or(() -> ledger.obstacle().map(NoStateException::new));
        refusal.ifPresent(why -> awaited.forEach(entry -> entry.status().completeExceptionally(why)));
    }
}
