package dev.grapevine.ledger.explain;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.blockstore.TransactionPosition;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.ledger.reason.ClientText;
import dev.grapevine.ledger.reason.Reason;
import dev.grapevine.ledger.state.Height;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/** Completes the stored reasons with transaction IDs, which only the blocks have. The methods read blocks, and fail as those of {@link Chain} do. */
public record Explanations(Chain chain) {
    private static final Pattern POSITION = Pattern.compile("\\d{1,18}:\\d{1,9}");

    /** Reads the name of a transaction as {@code BLOCK:INDEX}. The result is empty for any other name, which is an ID. */
    public static Optional<Height> position(String name) {
        return POSITION.matcher(name).matches() ? Optional.of(Height.parse(name)) : Optional.empty();
    }

    /** Returns the error for a name that no transaction has. */
    public static IllegalArgumentException unknown(String name) {
        return new IllegalArgumentException(
                "the ledger has no transaction " + ClientText.quoted(ByteString.copyFromUtf8(name)));
    }

    /**
     * Explains the first transaction with an ID. The result is empty if there is none.
     *
     * @throws ReadRefusedException if its block is not here, or is not validated
     */
    public Optional<Explanation> of(String id) {
        if (chain.isBeforeFirst(id)) {
            throw beforeFirstBlock();
        }
        return chain.position(id).map(position -> of(position, Optional.of(ByteString.copyFromUtf8(id))));
    }

    /** Explains the transaction at a position, and fails as {@link #of(String)} does. */
    public Optional<Explanation> at(Height place) {
        if (Long.compareUnsigned(place.block(), chain.height()) >= 0) {
            return Optional.empty();
        }
        if (place.block() < chain.first()) {
            throw beforeFirstBlock();
        }
        return Long.compareUnsigned(place.transaction(), validatedTransactions(place.block())) < 0
                ? Optional.of(of(positionOf(place), Optional.empty()))
                : Optional.empty();
    }

    /** Explains the newest invalid transactions whose reasons are recorded, the newest first. */
    public List<Explanation> newest(int limit) {
        return chain.reasons().newest(chain.height(), limit).stream()
                .map(position -> of(position, Optional.empty()))
                .toList();
    }

    private ReadRefusedException beforeFirstBlock() {
        return new ReadRefusedException("the transaction was committed before block " + chain.first()
                + ", with which this peer's ledger begins; ask a peer that has the whole chain");
    }

    private int validatedTransactions(long block) {
        int transactions = chain.validatedTransactions(block);
        if (transactions == 0) {
            throw new ReadRefusedException("this peer has not validated block " + block);
        }
        return transactions;
    }

    private Explanation of(TransactionPosition position, Optional<ByteString> knownId) {
        validatedTransactions(position.block());
        TxValidationCode code = TxValidationCode.forNumber(chain.code(position));
        ByteString id = knownId.or(() -> chain.transactionId(position)).orElse(ByteString.EMPTY);
        Height place = new Height(position.block(), position.index());
        Reason reason = chain.reasons()
                .at(position)
                .filter(stored -> stored.code() == code)
                .orElseGet(() -> unrecorded(code));
        return new Explanation(
                ClientText.of(id), place, code, text(place, id, reason), Optional.ofNullable(reason.winner()));
    }

    private static Reason unrecorded(TxValidationCode code) {
        return new Reason(
                code,
                code == TxValidationCode.VALID
                        ? "The transaction is valid."
                        : "This peer has no record of the reason, because it took the code from a Go peer, or because an"
                                + " earlier version validated the block. 'grapevine ledger rebuild' records the reasons of all blocks that it can validate.");
    }

    /** Returns a reason's text, followed by what the chain knows of the other transaction. */
    String text(Height place, ByteString id, Reason reason) {
        Height winner = reason.winner();
        if (winner != null) {
            return reason.text()
                    + chain.transactionId(positionOf(winner))
                            .map(other -> " Transaction " + winner + " has the ID " + ClientText.name(other) + ".")
                            .orElse("");
        }
        Optional<TransactionPosition> first = reason.code() == TxValidationCode.DUPLICATE_TXID
                ? chain.position(id.toStringUtf8()).filter(found -> found.block() < place.block())
                : Optional.empty();
        return reason.text()
                + first.map(found -> " The first one is transaction " + found.block() + ":" + found.index() + ".")
                        .orElse("");
    }

    private static TransactionPosition positionOf(Height place) {
        return new TransactionPosition(place.block(), (int) place.transaction());
    }
}
