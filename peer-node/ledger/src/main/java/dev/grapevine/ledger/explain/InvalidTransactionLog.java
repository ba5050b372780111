package dev.grapevine.ledger.explain;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.LogThrottle;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.ledger.chain.MemoryShortException;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.ledger.reason.ClientText;
import dev.grapevine.ledger.reason.Reason;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.store.ValidatedBlock;
import dev.grapevine.proto.ChannelId;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of the invalid transactions of new blocks. Each validation code has its own limit, so that frequent conflicts hide no
 * other failure. It is called on the thread that commits.
 */
public final class InvalidTransactionLog {
    private static final Logger LOG = LoggerFactory.getLogger(InvalidTransactionLog.class);
    private static final int LINES = 5;
    private static final Duration PERIOD = Duration.ofSeconds(10);

    private final ChannelId channel;
    private final Explanations explanations;
    private final Executor readers;
    private final LongSupplier nanoTime;
    private final Map<TxValidationCode, LogThrottle> throttles = new EnumMap<>(TxValidationCode.class);

    /** A rebuild or a takeover validates blocks below this number, whose failures are no news. */
    private long firstNewBlock;

    /** @param readers look up transaction IDs, so that the commit does not wait for a block to be read */
    public InvalidTransactionLog(ChannelId channel, Chain chain, Executor readers, LongSupplier nanoTime) {
        this.channel = channel;
        this.explanations = new Explanations(chain);
        this.readers = readers;
        this.nanoTime = nanoTime;
        this.firstNewBlock = chain.height();
    }

    public void add(ValidatedBlock block) {
        if (block.number() >= firstNewBlock) {
            firstNewBlock = block.number() + 1;
            block.reasons().forEach((index, reason) -> add(block, index, reason));
        }
    }

    private void add(ValidatedBlock block, int index, Reason reason) {
        throttles
                .computeIfAbsent(reason.code(), first -> new LogThrottle(LINES, PERIOD))
                .admit(nanoTime.getAsLong())
                .ifPresent(suppressed -> explain(block, index, reason, suppressed));
    }

    private void explain(ValidatedBlock block, int index, Reason reason, long suppressed) {
        Height place = new Height(block.number(), index);
        // The ID is a part of its block, which a waiting task must not retain.
        ByteString id = ByteString.copyFrom(block.transactionIds().get(index).asReadOnlyByteBuffer());
        try {
            readers.execute(() -> log(place, id, reason.code(), suppressed, text(place, id, reason)));
        } catch (RejectedExecutionException busy) {
            log(place, id, reason.code(), suppressed, reason.text());
        }
    }

    private String text(Height place, ByteString id, Reason reason) {
        try {
            return explanations.text(place, id, reason);
        } catch (ReadRefusedException | MemoryShortException | LedgerException unreadable) {
            return reason.text();
        }
    }

    private void log(Height place, ByteString id, TxValidationCode code, long suppressed, String text) {
        LOG.warn(
                "Invalid transaction: channel={} position={} id={} code={}{} reason={}",
                channel,
                place,
                ClientText.name(id),
                code,
                suppressed > 0 ? " notLogged=" + suppressed : "",
                text);
    }
}
