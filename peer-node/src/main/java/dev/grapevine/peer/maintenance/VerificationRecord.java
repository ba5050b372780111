package dev.grapevine.peer.maintenance;

import dev.grapevine.ledger.audit.AuditPosition;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The content of a ledger's file {@code verified}. The first line has the time of the last complete check, or is empty. A second line has the
 * position of an unfinished scheduled check.
 */
record VerificationRecord(Optional<Instant> completed, AuditPosition position) {
    static final VerificationRecord NONE = new VerificationRecord(Optional.empty(), AuditPosition.START);

    private static final Pattern POSITION =
            Pattern.compile("file=(\\d{1,18}) block=(\\d{1,18})(?: archived=(\\d{1,18}))?");

    /** A damaged file only makes the next check begin early and at the start. */
    static VerificationRecord parse(byte[] content) {
        List<String> lines = new String(content, StandardCharsets.UTF_8).lines().toList();
        Matcher position = POSITION.matcher(lines.size() == 2 ? lines.get(1) : "");
        try {
            return new VerificationRecord(
                    lines.stream()
                            .limit(1)
                            .filter(line -> !line.isEmpty())
                            .findFirst()
                            .map(Instant::parse),
                    position.matches()
                            ? new AuditPosition(
                                    Long.parseLong(position.group(1)),
                                    Long.parseLong(position.group(2)),
                                    Long.parseLong(Objects.requireNonNullElse(position.group(3), "0")))
                            : AuditPosition.START);
        } catch (DateTimeParseException damaged) {
            return NONE;
        }
    }

    byte[] toBytes() {
        String time = completed.map(Instant::toString).orElse("") + "\n";
        String archived = position.archived() > 0 ? " archived=" + position.archived() : "";
        return (position.equals(AuditPosition.START)
                        ? time
                        : time + "file=" + position.file() + " block=" + position.block() + archived + "\n")
                .getBytes(StandardCharsets.UTF_8);
    }
}
