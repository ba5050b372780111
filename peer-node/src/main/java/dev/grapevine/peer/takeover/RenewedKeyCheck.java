package dev.grapevine.peer.takeover;

import dev.grapevine.migration.takeover.RenewedKeys.Renewed;
import dev.grapevine.node.doctor.Finding;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Hex;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Names the private values that only the Go peer's CouchDB has, or will have, and that a takeover therefore cannot import. */
record RenewedKeyCheck(ChannelId channel, long height, List<Renewed> keys) {
    private static final int MAX_NAMED = 20;

    private static final String REMEDY =
            "A key-level policy has renewed these keys. Write them again before the replacement.";

    List<Finding> run() {
        Map<Boolean, List<Renewed>> byExpiry = keys.stream()
                .collect(Collectors.partitioningBy(key -> Long.compareUnsigned(key.setExpiry(), height) < 0));
        List<Renewed> expired = byExpiry.getOrDefault(true, List.of());
        List<Renewed> expiring = byExpiry.getOrDefault(false, List.of());
        List<Finding> findings = new ArrayList<>();
        if (!expired.isEmpty()) {
            findings.add(Finding.wrong(
                    expired.size() + " private values of channel " + channel + " have outlived their write sets, and"
                            + " cannot be imported from CouchDB: " + names(expired),
                    "",
                    REMEDY));
        }
        if (!expiring.isEmpty()) {
            long first = expiring.stream()
                    .map(Renewed::setExpiry)
                    .min(Long::compareUnsigned)
                    .orElseThrow();
            findings.add(Finding.note(
                    expiring.size() + " private values of channel " + channel
                            + " will outlive their write sets from block "
                            + Long.toUnsignedString(first) + " on, and cannot be imported from CouchDB then: "
                            + names(expiring),
                    "",
                    "Replace the peer before that block, or run this check again."));
        }
        return findings;
    }

    private static String names(List<Renewed> keys) {
        return keys.stream()
                        .limit(MAX_NAMED)
                        .map(Renewed::key)
                        .map(key -> key.collection().namespace().toStringUtf8() + "/"
                                + key.collection().collection().toStringUtf8() + " has the key hash "
                                + Hex.of(key.hash()))
                        .collect(Collectors.joining(", "))
                + (keys.size() > MAX_NAMED ? ", and " + (keys.size() - MAX_NAMED) + " more" : "");
    }
}
