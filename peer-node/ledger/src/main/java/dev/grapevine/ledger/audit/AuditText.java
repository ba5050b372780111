package dev.grapevine.ledger.audit;

import dev.grapevine.base.Printable;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.admin.LostValue;
import dev.grapevine.proto.admin.PrivateStateAudit;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;

/** Reads the audit of a private state. Every operation that ends with the audit takes its message and its exit code from here. */
public record AuditText(PrivateStateAudit audit) {
    private static final int MAX_NAMED = 20;

    /** Whether the audit has found a fault. A value that is listed as missing is none, because other members can send it. */
    public boolean hasFailed() {
        return audit.getLost() > 0 || audit.getWithoutHash() > 0;
    }

    /** Whether the audit has run, and has found every value. */
    public boolean isComplete() {
        return audit.getObstacle().isEmpty() && audit.getMissing() == 0 && !hasFailed();
    }

    /** Returns a line for each finding; none if the audit {@link #isComplete} and has changed nothing. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        if (!audit.getObstacle().isEmpty()) {
            lines.add("the private state was not audited, because " + audit.getObstacle());
        }
        if (audit.getMissing() > 0) {
            lines.add(audit.getMissing()
                    + " private values are missing; 'grapevine ledger missing' lists their write sets");
        }
        if (audit.getErased() > 0) {
            lines.add(audit.getErased() + " private values belonged to keys that no longer exist, and were erased");
        }
        if (audit.getWithoutHash() > 0) {
            lines.add(audit.getWithoutHash() + " private values belong to keys that no longer exist; 'grapevine ledger"
                    + " verify' erases them when the peer runs");
        }
        if (audit.getLost() > 0) {
            lines.add(audit.getLost()
                    + " private values are lost, and no other peer can send them; write their keys again:");
            audit.getLostValuesList().stream().limit(MAX_NAMED).forEach(value -> lines.add("  " + name(value)));
        }
        if (audit.getLost() > MAX_NAMED) {
            lines.add("  and " + (audit.getLost() - MAX_NAMED) + " more");
        }
        return lines;
    }

    /** Logs the findings if the audit has failed or has erased values. */
    public void logFaults(Logger log, ChannelId channel) {
        if (hasFailed() || audit.getErased() > 0) {
            log.warn(
                    "The audit of the private state has found faults: channel={} findings={}",
                    channel,
                    Printable.of(String.join("; ", lines())));
        }
    }

    private static String name(LostValue value) {
        return "%s/%s has the key hash %s at version %d:%d"
                .formatted(
                        value.getChaincode(),
                        value.getCollection(),
                        Hex.of(value.getKeyHash()),
                        value.getBlock(),
                        value.getTransaction());
    }
}
