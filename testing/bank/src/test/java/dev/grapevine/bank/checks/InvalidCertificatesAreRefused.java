package dev.grapevine.bank.checks;

import java.util.List;
import java.util.stream.Stream;

/** A client whose certificate has expired or been revoked receives no later blocks and no answers. */
public final class InvalidCertificatesAreRefused implements Check {
    /**
     * What a client got after its certificate had become invalid.
     *
     * @param firstForbiddenBlock the first block that was ordered after the certificate had become invalid
     * @param lastDeliveredBlock the last block on a stream that the client had opened before
     * @param servedCalls the kinds of calls that succeeded afterwards
     */
    public record Lockout(
            PeerId peer, String reason, long firstForbiddenBlock, long lastDeliveredBlock, List<String> servedCalls) {}

    @Override
    public Stream<String> violations(Journal journal, Chain chain) {
        return journal.all(Lockout.class).stream()
                .filter(lockout -> lockout.lastDeliveredBlock() >= lockout.firstForbiddenBlock()
                        || !lockout.servedCalls().isEmpty())
                .map(lockout -> "a client with an invalid certificate was served: " + lockout);
    }
}
