package dev.grapevine.node.doctor;

import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Severity;

/**
 * Something that was looked at.
 *
 * @param what was found, as a sentence
 * @param key of {@code core.yaml} whose value is wrong or leads to what is; empty if there is none
 * @param remedy a sentence that says what to do; empty if there is nothing to do
 */
public record Finding(Level level, String what, String key, String remedy) {
    /** How much a finding matters. */
    public enum Level {
        /** All is well there. */
        GOOD,
        /** Worth knowing, and perhaps meant to be so. */
        NOTE,
        /** Others do not see this peer for it, or will not soon. */
        WRONG
    }

    public static Finding good(String what) {
        return new Finding(Level.GOOD, what, "", "");
    }

    public static Finding note(String what, String key, String remedy) {
        return new Finding(Level.NOTE, what, key, remedy);
    }

    public static Finding wrong(String what, String key, String remedy) {
        return new Finding(Level.WRONG, what, key, remedy);
    }

    /** Renders a running peer's finding. */
    public static Finding of(HealthFinding finding) {
        return new Finding(
                finding.severity().isAtLeast(Severity.ERROR) ? Level.WRONG : Level.NOTE,
                finding.text(),
                "",
                finding.remedy());
    }

    /** The finding as commands print it: a line, and another one with the remedy. */
    public String text() {
        String mark = switch (level) {
            case GOOD -> "ok     ";
            case NOTE -> "note   ";
            case WRONG -> "WRONG  ";
        };
        return mark + what + (remedy.isEmpty() ? "" : System.lineSeparator() + "       " + remedy);
    }

    public boolean isWrong() {
        return level == Level.WRONG;
    }
}
