package dev.grapevine.cli.ledger;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.Json;
import dev.grapevine.cli.channel.ChannelOption;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.client.ExplanationClient;
import dev.grapevine.proto.state.TransactionExplanation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Prints the reason for a transaction's validation code. */
@Command(name = "explain", description = "Say why a transaction is invalid.", mixinStandardHelpOptions = true)
final class ExplainCommand implements Runnable {
    @Mixin
    private ConnectionOptions node = new ConnectionOptions();

    @Mixin
    private ChannelOption channel = new ChannelOption();

    @Parameters(
            paramLabel = "TXID",
            description =
                    "The transaction's ID, or its position as BLOCK:INDEX. An ID names the first transaction that has it.")
    private String transaction = "";

    @Override
    public void run() {
        TransactionExplanation found =
                node.ask(connection -> new ExplanationClient(connection, channel.name()).explain(transaction));
        ObjectNode json = Json.object()
                .put("transaction_id", found.getTransactionId())
                .put("block", found.getBlock())
                .put("transaction", found.getTransaction())
                .put("code", found.getCode())
                .put("reason", found.getReason());
        if (!found.getWinner().isEmpty()) {
            json.put("winner", found.getWinner());
        }
        node.print(
                json,
                "%d:%d %s %s\n%s"
                        .formatted(
                                found.getBlock(),
                                found.getTransaction(),
                                found.getCode(),
                                found.getTransactionId(),
                                found.getReason()));
    }
}
