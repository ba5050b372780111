package dev.grapevine.cli.client;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.proto.state.Conflicts;
import dev.grapevine.proto.state.TransactionExplanation;
import java.util.Optional;
import java.util.stream.Stream;

/** Asks a Grapevine peer why transactions of a channel are invalid. */
public record ExplanationClient(Connection connection, String channel) {
    /** Explains the transaction with an ID, or at a position {@code BLOCK:INDEX}. */
    public TransactionExplanation explain(String transaction) {
        return PeerClient.parse(ask("ExplainTransaction", transaction), TransactionExplanation.parser());
    }

    /** Returns the reason why a transaction is invalid, unless the peer is a Go peer or the caller may not read blocks. */
    Optional<String> reasonIfOffered(String id) {
        try {
            return Optional.of(explain(id).getReason());
        } catch (CommandFailure notOffered) {
            return Optional.empty();
        }
    }

    public Conflicts conflicts(long fromBlock, int limit) {
        return PeerClient.parse(
                ask("GetConflicts", Long.toString(fromBlock), Integer.toString(limit)), Conflicts.parser());
    }

    private ByteString ask(String function, String... arguments) {
        return new PeerClient(connection)
                .query(
                        channel,
                        "grapevine",
                        function,
                        Stream.of(arguments).map(ByteString::copyFromUtf8).toArray(ByteString[]::new));
    }
}
