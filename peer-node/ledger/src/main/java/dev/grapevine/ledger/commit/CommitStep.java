package dev.grapevine.ledger.commit;

import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The steps of the thread that commits blocks, for the health check's report of a stall. */
enum CommitStep {
    IDLE("waiting for blocks"),
    VALIDATING("validating a block"),
    WRITING("writing a block, its state and its indexes"),
    SYNCING("syncing the WAL to the disk"),
    PUBLISHING("reporting committed blocks"),
    REBUILDING("validating stored blocks"),
    REOPENING("reopening the database after a disk error");

    private final String text;

    CommitStep(String text) {
        this.text = text;
    }

    /** Describes this step with the thread's state and the innermost method of this project that it is in. */
    String describe(@Nullable Thread thread) {
        if (thread == null) {
            return text;
        }
        String place = Arrays.stream(thread.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith("dev.grapevine."))
                .findFirst()
                .map(frame -> " in " + frame.getClassName().replaceFirst(".*\\.", "") + "." + frame.getMethodName())
                .orElse("");
        return text + " (" + thread.getName() + " is "
                + thread.getState().name().toLowerCase(Locale.ROOT) + place + ")";
    }
}
