package dev.grapevine.services.endorser;

import com.google.common.primitives.Ints;
import com.google.protobuf.ByteString;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.ledger.explain.Explanations;
import dev.grapevine.ledger.reason.ClientText;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/** The functions of the {@link StateChaincode} that explain invalid transactions. They fail with an {@link IllegalArgumentException} for a bad argument. */
final class ExplanationQueries {
    private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");

    private ExplanationQueries() {}

    /** Explains the transaction with an ID, or at a position {@code BLOCK:INDEX}. */
    static CompletableFuture<ByteString> explain(ChannelLedger ledger, ByteString transaction) {
        String name = transaction.toStringUtf8();
        return Explanations.position(name)
                .map(ledger::explain)
                .orElseGet(() -> ledger.explain(name))
                .thenApply(found -> found.orElseThrow(() -> Explanations.unknown(name))
                        .toMessage()
                        .toByteString());
    }

    static CompletableFuture<ByteString> conflicts(ChannelLedger ledger, ByteString fromBlock, ByteString limit) {
        return CompletableFuture.completedFuture(ledger)
                .thenCompose(open -> ClientRead.answer(
                        open.conflicts(number(fromBlock), Ints.saturatedCast(number(limit))),
                        contention -> contention.toMessage().getSerializedSize(),
                        contention -> contention.toMessage().toByteString()));
    }

    private static long number(ByteString text) {
        if (!NUMBER.matcher(text.toStringUtf8()).matches()) {
            throw new IllegalArgumentException(ClientText.quoted(text) + " is not a number");
        }
        return Long.parseLong(text.toStringUtf8());
    }
}
