package dev.grapevine.cli.chaincode;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.Json;
import dev.grapevine.cli.channel.ChannelOption;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.client.GatewayClient;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deploys chaincodes and calls them. */
@Command(
        name = "chaincode",
        description = "Deploy chaincodes that run as services, and call their functions.",
        mixinStandardHelpOptions = true,
        subcommands = {DeployCommand.class, ListCommand.class})
public final class ChaincodeCommand {
    /** The function that is called. */
    private static final class Call {
        @Option(
                names = {"-n", "--name"},
                required = true,
                paramLabel = "NAME",
                description = "The chaincode.")
        private String chaincode = "";

        @Parameters(arity = "1..*", paramLabel = "FUNCTION [ARGUMENT...]", description = "What to call, and with what.")
        private List<String> words = List.of();

        @Option(
                names = "--transient",
                paramLabel = "KEY=VALUE",
                description = "Data for the chaincode that does not get into the ledger.")
        private Map<String, String> transientData = new TreeMap<>();

        GatewayClient.Call of(boolean init) {
            ChaincodeInput input = GatewayClient.Call.of(chaincode, words).input().toBuilder()
                    .setIsInit(init)
                    .build();
            Map<String, ByteString> data = new TreeMap<>();
            transientData.forEach((key, value) -> data.put(key, ByteString.copyFromUtf8(value)));
            return new GatewayClient.Call(chaincode, input, data);
        }
    }

    @Command(
            name = "query",
            description = "Have a peer run a function, and print its result. Nothing is written.",
            mixinStandardHelpOptions = true)
    void query(@Mixin ConnectionOptions node, @Mixin ChannelOption channel, @Mixin Call call) {
        ByteString result =
                node.ask(connection -> new GatewayClient(connection, channel.name()).evaluate(call.of(false)));
        node.print(Json.object().put("result", result.toStringUtf8()), result.toStringUtf8());
    }

    @Command(
            name = "invoke",
            description = "Submit a transaction that calls a function, and wait until it is committed.",
            mixinStandardHelpOptions = true)
    void invoke(
            @Mixin ConnectionOptions node,
            @Mixin ChannelOption channel,
            @Mixin Call call,
            @Option(
                            names = "--init",
                            description = "Make the first call of a version that was deployed with --init-required.")
                    boolean init) {
        node.tell(connection -> {
            GatewayClient gateway = new GatewayClient(connection, channel.name());
            GatewayClient.Endorsed transaction = gateway.endorse(call.of(init), List.of());
            long block = gateway.commit(transaction);
            String result = transaction.result().toStringUtf8();
            node.print(
                    Json.object()
                            .put("block", block)
                            .put("transaction", transaction.id())
                            .put("result", result),
                    "committed in block " + Long.toUnsignedString(block) + (result.isEmpty() ? "" : ": " + result));
        });
    }
}
