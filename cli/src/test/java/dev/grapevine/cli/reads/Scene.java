package dev.grapevine.cli.reads;

import com.google.common.collect.Sets;
import com.google.protobuf.ByteString;
import dev.grapevine.ledger.state.Height;
import java.util.List;
import java.util.Set;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/**
 * The chain up to the height of a peer, from which the reads take their block numbers and transaction IDs.
 *
 * @param recent the first block of the last round. A snapshot or a pruning takes only earlier blocks away
 * @param transactions the transactions of the workload
 */
record Scene(long height, long recent, List<Transaction> transactions, List<ByteString> blockHashes) {
    /** @param writes the number of its public writes */
    record Transaction(String id, Height place, TxValidationCode code, int writes) {
        boolean isValid() {
            return code == TxValidationCode.VALID;
        }
    }

    /** The blocks from {@code first} to {@code last}, with what a peer needs to serve them. */
    record Span(long first, long last, List<Transaction> transactions, Set<Need> needs) {
        /** The first valid transaction. It is the dense one, if its round has one. */
        Transaction valid() {
            return transactions.stream()
                    .filter(Transaction::isValid)
                    .findFirst()
                    .orElseThrow();
        }

        Transaction invalid() {
            return transactions.stream()
                    .filter(one -> !one.isValid())
                    .findFirst()
                    .orElseThrow();
        }

        List<String> validIds() {
            return transactions.stream()
                    .filter(Transaction::isValid)
                    .map(Transaction::id)
                    .toList();
        }

        Set<Need> needsAnd(Need... more) {
            return Sets.union(needs, Set.of(more));
        }

        Set<Need> needsWithReasons() {
            return needs.contains(Need.OLD_BLOCKS) ? needsAnd(Need.OLD_REASONS) : needs;
        }

        String name() {
            return "blocks " + first + " to " + last;
        }

        String name(Transaction transaction) {
            return "transaction " + transaction.place() + " of " + name();
        }
    }

    /** Returns the whole chain and the last round. */
    List<Span> spans() {
        return List.of(span(0, Set.of(Need.CODES, Need.OLD_BLOCKS)), span(recent, Set.of(Need.CODES)));
    }

    ByteString hash(long block) {
        return blockHashes.get(Math.toIntExact(block));
    }

    private Span span(long first, Set<Need> needs) {
        return new Span(
                first,
                height - 1,
                transactions.stream()
                        .filter(one -> one.place().block() >= first)
                        .toList(),
                needs);
    }
}
