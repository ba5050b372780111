package dev.grapevine.chaincode.conversation;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the transactions that one chaincode has not finished, at a limited rate. This class is thread-safe. */
final class FailureLog {
    private static final Logger log = LoggerFactory.getLogger(Conversation.class);
    static final int LINES = 10;
    static final Duration PERIOD = Duration.ofSeconds(10);

    private final LongSupplier nanos;
    private long since;
    private int lines;
    private long omitted;

    FailureLog(LongSupplier nanos) {
        this.nanos = nanos;
        this.since = nanos.getAsLong();
    }

    /** Returns whether the failure got a line. Otherwise the next line counts it as omitted. */
    synchronized boolean add(String chaincode, String transaction, String reason) {
        long now = nanos.getAsLong();
        if (now - since >= PERIOD.toNanos()) {
            since = now;
            lines = 0;
        }
        if (lines == LINES) {
            omitted++;
            return false;
        }
        log.warn(
                "Chaincode did not finish a transaction: chaincode={} transaction={} reason={}{}",
                chaincode,
                transaction,
                reason,
                omitted == 0 ? "" : " omitted=" + omitted);
        lines++;
        omitted = 0;
        return true;
    }
}
