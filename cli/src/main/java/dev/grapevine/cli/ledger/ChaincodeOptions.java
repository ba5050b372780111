package dev.grapevine.cli.ledger;

import dev.grapevine.cli.channel.ChannelOption;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.client.StateClient;
import java.util.function.Consumer;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The chaincode whose keys a command is about, and the node that is asked for them. */
final class ChaincodeOptions {
    @Mixin
    private ConnectionOptions node = new ConnectionOptions();

    @Mixin
    private ChannelOption channel = new ChannelOption();

    @Option(
            names = {"-n", "--chaincode"},
            required = true,
            defaultValue = "${env:GRAPEVINE_CHAINCODE}",
            paramLabel = "NAME",
            description = "The chaincode that owns the keys (GRAPEVINE_CHAINCODE).")
    private String name = "";

    ConnectionOptions node() {
        return node;
    }

    String channel() {
        return channel.name();
    }

    StateClient client(Connection connection) {
        return new StateClient(connection, channel.name(), name);
    }

    <T> T ask(Function<StateClient, T> question) {
        return node.ask(connection -> question.apply(client(connection)));
    }

    void tell(Consumer<StateClient> request) {
        node.tell(connection -> request.accept(client(connection)));
    }
}
