package dev.grapevine.state.deliver;

import dev.grapevine.base.GoDuration;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.state.OrdererEndpoint;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the beginning and the end of a deliver client's outage once, however many streams fail in between. */
final class DeliverLog {
    private static final Logger log = LoggerFactory.getLogger(DeliverLog.class);

    private final ChannelId channel;
    private boolean hasWarned;
    private boolean logsNextBlock = true;

    DeliverLog(ChannelId channel) {
        this.channel = channel;
    }

    void received(OrdererEndpoint source, long number) {
        if (logsNextBlock) {
            logsNextBlock = false;
            log.info(
                    "Receiving blocks from the ordering service: channel={} orderer={} block={}",
                    channel,
                    source,
                    number);
        }
    }

    void working() {
        hasWarned = false;
    }

    void failed(Failure failure, boolean isMaintenance, int failures, Duration wait) {
        logsNextBlock = true;
        // A proxy closes idle streams, so a single closed stream is not worth a warning.
        if (!hasWarned && (failure.isResponse() || failures > 1)) {
            hasWarned = true;
            log.warn(
                    "Cannot pull blocks from the ordering service: channel={} reason={}",
                    channel,
                    isMaintenance
                            ? "the ordering service is in maintenance mode; delivery resumes automatically afterwards"
                            : failure.why());
        } else if (log.isDebugEnabled()) {
            log.debug(
                    "Deliver stream failed: failures={} reason={} retryIn={}",
                    failures,
                    failure.why(),
                    GoDuration.text(wait));
        }
    }
}
