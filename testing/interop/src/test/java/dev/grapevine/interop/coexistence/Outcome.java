package dev.grapevine.interop.coexistence;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/**
 * How one run has ended.
 *
 * @param phase the part of the run in which it failed
 */
record Outcome(Ending ending, String phase, String detail) {
    static final Outcome HELD = new Outcome(Ending.HELD, "", "");

    /** Success, the check that has failed, or a failure of the lab. */
    enum Ending {
        HELD,
        NOT_COMMITTED,
        PUSHED_UNASKED,
        NOT_ENDORSED,
        LEADS_WITHOUT_COMMITTING,
        LEDGERS_DIFFER,
        PROCESS_DIED,
        PRIVATE_VALUE_MISSING,
        LAB_FAILED
    }

    /** A seed's result for Grapevine. */
    enum Blame {
        /** All checks have held. */
        HELD,
        /** A check has failed, and the run with only Go peers has held. */
        OURS,
        /** The run with only Go peers has failed the same check in the same phase. */
        FABRIC_TOO,
        /** The lab has failed, or the two runs have failed differently. */
        UNDECIDED
    }

    /** Asks for the run with only Go peers if a check has failed. */
    Blame blame(Supplier<Outcome> withOnlyGoPeers) {
        if (ending == Ending.HELD) {
            return Blame.HELD;
        }
        if (ending == Ending.LAB_FAILED) {
            return Blame.UNDECIDED;
        }
        Outcome go = withOnlyGoPeers.get();
        if (go.ending == Ending.HELD) {
            return Blame.OURS;
        }
        return go.ending == ending && go.phase.equals(phase) ? Blame.FABRIC_TOO : Blame.UNDECIDED;
    }

    void write(Path file) throws IOException {
        Files.write(file, List.of(ending.name(), phase, detail.replaceAll("\\s+", " ")));
    }

    static Outcome read(Path file) throws IOException {
        List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
        return lines.size() == 3
                ? new Outcome(Ending.valueOf(lines.get(0)), lines.get(1), lines.get(2))
                : new Outcome(Ending.LAB_FAILED, "in its process", "the run has left no outcome");
    }

    @Override
    public String toString() {
        return ending == Ending.HELD ? "held" : ending + " " + phase + ": " + detail;
    }
}
