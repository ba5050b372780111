package dev.grapevine.cli.chaincode;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.cli.channel.ChannelOption;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.cli.client.LifecycleClient;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.ValueText;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.proto.Hex;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Deploys chaincodes and calls them. */
@Command(
        name = "chaincode",
        description = "Deploy chaincodes that run as services, and call their functions.",
        mixinStandardHelpOptions = true,
        subcommands = {DeployCommand.class, ListCommand.class})
public final class ChaincodeCommand {
    /** Gateways use this text when a chaincode is not defined, and for other failures too. */
    private static final Pattern NO_ENDORSERS = Pattern.compile(
            "No metadata was found for chaincode|no peers available to evaluate|failed to find any endorsing peers");

    @Command(
            name = "query",
            description = "Evaluate a chaincode function and print its result. Nothing is written to the ledger.",
            mixinStandardHelpOptions = true)
    void query(
            @Mixin ConnectionOptions node,
            @Mixin ChannelOption channel,
            @Mixin CallOptions options,
            @Option(names = "--raw", description = "Write the exact bytes of the result, without a line break.")
                    boolean raw,
            @Option(names = "--hex", description = "Print the result in hexadecimal even if it is text.") boolean hex) {
        if (raw && (hex || node.output().isJson())) {
            throw new WrongUsage("--raw cannot be combined with --hex or --json");
        }
        GatewayClient.Call call = options.call(false);
        ByteString result = ask(node, channel, options, gateway -> gateway.evaluate(call));
        if (raw) {
            node.output().write(result);
        } else if (hex) {
            node.print(Json.object().put("result_hex", Hex.of(result)), Hex.of(result));
        } else {
            String text = ValueText.of(result);
            node.print(ValueText.put(Json.object(), "result", result), text);
            if (!node.output().isJson() && !(result.isValidUtf8() && text.equals(Printable.lines(text)))) {
                node.output()
                        .remark("grapevine: the result is not plain text and is shown "
                                + (result.isValidUtf8() ? "with escapes" : "in hexadecimal")
                                + "; --raw writes its bytes");
            }
        }
    }

    @Command(
            name = "invoke",
            description = "Submit a transaction that calls a function, and wait until it is committed.",
            mixinStandardHelpOptions = true)
    void invoke(
            @Mixin ConnectionOptions node,
            @Mixin ChannelOption channel,
            @Mixin CallOptions options,
            @Option(
                            names = "--init",
                            description = "Make the first call of a version that was deployed with --init-required.")
                    boolean init,
            @Option(
                            names = "--endorsing-orgs",
                            paramLabel = "MSPID",
                            split = ",",
                            description =
                                    "The organisations that endorse, and so see the transient data. By default the"
                                            + " gateway chooses them from the endorsement policies.")
                    @Nullable
                    List<String> organisations) {
        GatewayClient.Call call = options.call(init);
        Committed committed = ask(node, channel, options, gateway -> {
            GatewayClient.Endorsed transaction =
                    gateway.endorse(call, organisations == null ? List.of() : organisations);
            return new Committed(gateway.commit(transaction), transaction.id(), transaction.result());
        });
        ByteString result = committed.result();
        ObjectNode json = Json.object().put("block", committed.block()).put("transaction", committed.id());
        node.print(
                ValueText.put(json, "result", result),
                "committed in block " + Long.toUnsignedString(committed.block())
                        + (result.isValidUtf8() ? "" : ", result in hexadecimal")
                        + (result.isEmpty() ? "" : ": " + ValueText.of(result)));
    }

    private record Committed(long block, String id, ByteString result) {}

    private static <T> T ask(
            ConnectionOptions node, ChannelOption channel, CallOptions options, Function<GatewayClient, T> request) {
        return node.ask(connection -> {
            try {
                return request.apply(new GatewayClient(connection, channel.name()));
            } catch (CommandFailure failure) {
                if (!NO_ENDORSERS.matcher(String.valueOf(failure.getMessage())).find()) {
                    throw failure;
                }
                throw undefined(new LifecycleClient(connection, channel.name()), options.chaincode())
                        .orElse(failure);
            }
        });
    }

    /** Returns an error if the channel has no definition of the chaincode. */
    private static Optional<CommandFailure> undefined(LifecycleClient lifecycle, String chaincode) {
        Set<String> defined;
        try {
            defined = lifecycle.definitions().keySet();
        } catch (CommandFailure mayNotAsk) {
            return Optional.empty();
        }
        return defined.contains(chaincode)
                ? Optional.empty()
                : Optional.of(new CommandFailure("chaincode " + chaincode + " is not defined in channel "
                        + lifecycle.channel() + ", which has "
                        + (defined.isEmpty() ? "no chaincodes" : String.join(", ", defined))
                        + "; 'grapevine chaincode deploy' defines it"));
    }
}
