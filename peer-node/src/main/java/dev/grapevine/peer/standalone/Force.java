package dev.grapevine.peer.standalone;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The loss that an operator accepts with {@code PUT /certificates} or {@code node drop-revocations}. Accepting one never implies the other. */
enum Force {
    NOTHING,
    CERTIFICATES,
    REVOCATIONS;

    private static final Pattern BODY = Pattern.compile("\\s*\\{\\s*\"force\"\\s*:\\s*(true|\"revocations\")\\s*}\\s*");

    static Force of(byte[] body) {
        Matcher request = BODY.matcher(new String(body, StandardCharsets.UTF_8));
        if (!request.matches()) {
            return NOTHING;
        }
        return request.group(1).equals("true") ? CERTIFICATES : REVOCATIONS;
    }

    /** Whether this changes anything for a peer that already uses the present files. */
    boolean affects(LoadedFiles inUse) {
        return (this == CERTIFICATES && !inUse.lostHosts().isEmpty())
                || (this == REVOCATIONS && inUse.lacksRevocation());
    }

    /** Returns the part of a record that the next files must still match. */
    RenewalRecord remainderOf(RenewalRecord earlier) {
        return new RenewalRecord(
                this == CERTIFICATES ? List.of() : earlier.hosts(), this == REVOCATIONS ? List.of() : earlier.crls());
    }
}
