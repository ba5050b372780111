package dev.grapevine.cli.ledger;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.console.Json;
import dev.grapevine.proto.state.TransactionExplanation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Prints the reason for a transaction's validation code. */
@Command(name = "explain", description = "Say why a transaction is invalid.", mixinStandardHelpOptions = true)
public final class ExplainCommand implements Runnable {
    @Mixin
    private ExplainerOptions explainer = new ExplainerOptions();

    @Parameters(
            paramLabel = "TXID",
            description =
                    "The transaction's ID, or its position as BLOCK:INDEX. An ID names the first transaction that has it.")
    private String transaction = "";

    @Override
    public void run() {
        TransactionExplanation found = explainer.explain(transaction);
        explainer.print(
                json(found),
                found.getBlock() + ":" + found.getTransaction() + " " + found.getCode() + " " + found.getTransactionId()
                        + "\n" + found.getReason());
    }

    public static ObjectNode json(TransactionExplanation found) {
        return Json.object()
                .put("transaction_id", found.getTransactionId())
                .put("block", found.getBlock())
                .put("transaction", found.getTransaction())
                .put("code", found.getCode())
                .put("reason", found.getReason())
                .put("winner", found.getWinner().isEmpty() ? null : found.getWinner());
    }
}
