package dev.grapevine.bank.checks;

import java.util.stream.Stream;

/** A peer that has committed a purge never returns the purged value again. */
public final class PurgedDataStaysGone implements Check {
    /**
     * An attempt to read a purged key.
     *
     * @param minHeight a height that the peer had reached before the call
     */
    public record Lookup(PeerId peer, String key, String through, long purgeBlock, long minHeight, boolean found) {}

    @Override
    public Stream<String> violations(Journal journal, Chain chain) {
        return journal.all(Lookup.class).stream()
                .filter(lookup -> lookup.found() && lookup.minHeight() > lookup.purgeBlock())
                .map(lookup -> "a purged value was returned: " + lookup);
    }
}
