package dev.grapevine.channel.spread;

import dev.grapevine.comm.Transfer;
import dev.grapevine.proto.PkiId;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * The latest copy of a block that was sent to a peer. The copy counts as on its way while its receiver reports that data
 * is arriving, however slow the link is.
 *
 * @param count how many copies that peer has been sent
 * @param isLarge whether the copy may take long enough for its receiver to report progress
 */
record SentCopy(SpreadContext context, PkiId taker, Transfer transfer, long sentAt, int count, boolean isLarge) {
    /** The receiver's first report follows the first bytes within this time. */
    private static final Duration FIRST_REPORT = Duration.ofMillis(500);

    /** TCP resumes within this time after a lost packet. A receiver that still asks has discarded the copy. */
    private static final Duration STALL = Duration.ofSeconds(2);

    /** The time since which an acknowledgement is due: that of the copy, or of the receiver's last report. */
    long dueSince() {
        OptionalLong reported = context.audience().progressAt(taker);
        // The receiver's reports wait behind a block that it is sending to us.
        long latest = context.audience().isBusy(taker) ? context.scheduler().nanoTime() : reported.orElse(sentAt);
        return latest - sentAt > 0 && latest - sentAt < SpreadTuning.LONGEST_TRANSFER.toNanos() ? latest : sentAt;
    }

    /** The nanoseconds until the block's part of the ring had better go to another peer; not positive once that is so. */
    long untilLate() {
        boolean mayReport = isLarge || dueSince() != sentAt;
        return until(mayReport ? FIRST_REPORT : Duration.ZERO);
    }

    /** Whether a further copy would only follow this one over the same link. */
    boolean isOnItsWay() {
        boolean mayReport = isLarge || dueSince() != sentAt;
        return transfer.isQueued() || until(mayReport ? STALL : Duration.ZERO) > 0;
    }

    private long until(Duration margin) {
        return transfer.mayBeLost()
                ? 0
                : dueSince()
                        + context.answers().late().plus(margin).toNanos()
                        - context.scheduler().nanoTime();
    }
}
