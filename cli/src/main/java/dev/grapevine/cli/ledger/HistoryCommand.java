package dev.grapevine.cli.ledger;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.grapevine.base.time.ClaimedTime;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.cli.client.StateClient;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.KeyText;
import dev.grapevine.cli.console.ValueText;
import dev.grapevine.cli.ledger.Signers.Signer;
import dev.grapevine.ledger.form.EntryParts;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.proto.state.KeyChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Prints the changes of keys. The peer's history does not store who wrote them, so each writer is read from the change's transaction. */
@Command(
        name = "history",
        description = {
            "Show the history of a chaincode's keys, newest change first.",
            "Each change has its transaction's position (block:index), timestamp and ID, the value and the writer.",
            "A timestamp is the client's claim."
        },
        mixinStandardHelpOptions = true)
final class HistoryCommand implements Runnable {
    @Mixin
    private ChaincodeOptions chaincode = new ChaincodeOptions();

    @Parameters(paramLabel = "KEY", arity = "1..*", converter = KeyText.class, description = "The keys.")
    private List<String> keys = new ArrayList<>();

    private final Signers signers = new Signers();
    private boolean lacksWriters;

    @Override
    public void run() {
        chaincode.node().tell(connection -> {
            StateClient state = chaincode.client(connection);
            PeerClient peer = new PeerClient(connection);
            for (String key : keys) {
                if (!state.history(key, change -> print(key, change, writer(peer, change)))) {
                    chaincode
                            .node()
                            .output()
                            .remark("The peer has no history for the key " + KeyText.of(key)
                                    + ". Check the key and the chaincode's name; private data has no history.");
                }
            }
        });
    }

    private Optional<Signer> writer(PeerClient peer, KeyChange change) {
        return peer.validTransaction(chaincode.channel(), change.getTransactionId())
                .map(envelope -> EntryParts.of(envelope).serialisedCreator())
                .or(() -> creatorInBlock(peer, change))
                .map(signers::of);
    }

    /** An invalid transaction earlier in the block may have claimed the same ID, and then only the position finds the change's own. */
    private Optional<ByteString> creatorInBlock(PeerClient peer, KeyChange change) {
        return peer.blockIfServed(chaincode.channel(), change.getBlock(), this::explainUnknownWriter)
                .map(block -> ShownTransaction.at(block, change.getTransaction())
                        .creator()
                        .orElse(ByteString.EMPTY));
    }

    private void explainUnknownWriter(String refusal) {
        if (!lacksWriters) {
            lacksWriters = true;
            chaincode
                    .node()
                    .output()
                    .remark("Some writers are unknown, because the peer refused their blocks: " + refusal);
        }
    }

    private void print(String key, KeyChange change, Optional<Signer> writer) {
        String time = ClaimedTime.of(change.getTimestamp()).toString();
        ObjectNode json = Json.object()
                .put("key", key)
                .put("block", change.getBlock())
                .put("transaction", change.getTransaction())
                .put("transaction_id", change.getTransactionId())
                .put("timestamp", time)
                .put("deleted", change.getDeleted());
        ValueText.put(json, "value", change.getValue())
                .set("writer", writer.map(Signer::json).orElse(null));
        String text = String.join(
                "\t",
                KeyText.of(key),
                new Height(change.getBlock(), change.getTransaction()).toString(),
                time,
                KeyText.of(change.getTransactionId()),
                change.getDeleted() ? "(deleted)" : column(change.getValue()),
                writer.map(Signer::text).orElse("(unknown writer)"));
        chaincode.node().print(json, text);
    }

    /** Keeps a value within its column. Its backslashes stay as they are, so that a script can still parse a JSON value. */
    private static String column(ByteString value) {
        return ValueText.marked(value).replace("\t", "\\t").replace("\n", "\\n");
    }
}
