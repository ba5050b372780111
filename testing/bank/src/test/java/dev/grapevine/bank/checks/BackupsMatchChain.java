package dev.grapevine.bank.checks;

import java.util.stream.Stream;

/** A backup passes its verification, has the blocks that its peer had before, and has the commit hash of its last block. */
public final class BackupsMatchChain implements Check {
    /**
     * A verified backup.
     *
     * @param minHeight the peer's height before the request
     */
    public record Backup(PeerId peer, long minHeight, long height, String commitHash) {}

    /** A completed backup that has failed its verification. */
    public record Unusable(PeerId peer, String reason) {}

    @Override
    public Stream<String> violations(Journal journal, Chain chain) {
        return Stream.concat(
                journal.all(Unusable.class).stream().map(backup -> "a backup is unusable: " + backup),
                journal.all(Backup.class).stream().flatMap(backup -> compare(backup, chain)));
    }

    private static Stream<String> compare(Backup backup, Chain chain) {
        if (backup.height() < backup.minHeight()) {
            return Stream.of("a backup lacks blocks that its peer had: " + backup);
        }
        boolean differs = backup.height() <= chain.height()
                && !backup.commitHash().equals(chain.block(backup.height() - 1).commitHash());
        return differs ? Stream.of("a backup has a different commit hash than its block: " + backup) : Stream.empty();
    }
}
