package dev.grapevine.ledger.reason;

import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.state.Height;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the code that words a reason. A bug there must neither change a validation code nor stop the channel. */
public final class Wording {
    private static final Logger LOG = LoggerFactory.getLogger(Wording.class);

    private Wording() {}

    /** Returns a reason with the given text, or with a substitute if the text fails. */
    public static Reason guarded(TxValidationCode code, Supplier<String> text) {
        return guarded(code, null, () -> new Reason(code, text.get()));
    }

    /**
     * Returns the given reason, or a substitute if it fails. A failure of the ledger is passed on.
     *
     * @param place the transaction's position for the log, if the caller knows it
     */
    public static Reason guarded(TxValidationCode code, @Nullable Height place, Supplier<Reason> reason) {
        try {
            return reason.get();
        } catch (LedgerException e) {
            throw e;
        } catch (RuntimeException e) {
            LOG.error(
                    "Cannot explain an invalid transaction; please report this bug: code={} position={}",
                    code,
                    place == null ? "unknown" : place,
                    e);
            return new Reason(code, "The explanation has failed, and the peer's log has the cause.");
        }
    }
}
