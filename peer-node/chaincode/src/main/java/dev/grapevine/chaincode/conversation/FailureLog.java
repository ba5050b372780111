package dev.grapevine.chaincode.conversation;

import dev.grapevine.base.time.LogThrottle;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the transactions that one chaincode has not finished, at a limited rate. This class is thread-safe. */
final class FailureLog {
    private static final Logger log = LoggerFactory.getLogger(Conversation.class);
    static final int LINES = 10;
    static final Duration PERIOD = Duration.ofSeconds(10);

    private final LongSupplier nanos;
    private final LogThrottle throttle = new LogThrottle(LINES, PERIOD);

    FailureLog(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Returns whether the failure got a line. Otherwise the next line counts it as omitted. */
    boolean add(String chaincode, String transaction, String reason) {
        OptionalLong admitted = throttle.admit(nanos.getAsLong());
        admitted.ifPresent(omitted -> log.warn(
                "Chaincode did not finish a transaction: chaincode={} transaction={} reason={}{}",
                chaincode,
                transaction,
                reason,
                omitted == 0 ? "" : " omitted=" + omitted));
        return admitted.isPresent();
    }
}
