package dev.grapevine.bank.checks;

import java.util.stream.Stream;

/** Whenever a peer delivers a block, it has the same transactions, validation codes and commit hash as at every other peer and time. */
public final class PeersAgree implements Check {
    @Override
    public Stream<String> violations(Journal journal, Chain chain) {
        return journal.all(Chain.Block.class).stream()
                .filter(block -> block.number() > 0 && block.number() < chain.height())
                .flatMap(block -> compare(block, chain.block(block.number())));
    }

    private static Stream<String> compare(Chain.Block block, Chain.Block reference) {
        if (block.commitHash().isEmpty()) {
            return Stream.of("%s has delivered block %d without a commit hash".formatted(block.peer(), block.number()));
        }
        boolean same = block.commitHash().equals(reference.commitHash())
                && block.entries().equals(reference.entries());
        return same ? Stream.empty() : Stream.of("the peers have forked: " + block + " differs from " + reference);
    }
}
