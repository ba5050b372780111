package dev.grapevine.cli.demo;

import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.cli.client.GatewayClient.Call;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Commands;
import dev.grapevine.node.server.Ports;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The chaincode of the demonstration, as its administrator deploys it and its clients call it. */
final class DemoClaims {
    private final Commands commands;
    private final DemoNetwork network;
    private final String address;
    private final Path log;

    /** @throws CommandFailure if the contract is missing */
    DemoClaims(Commands commands, DemoNetwork network, Path folder) {
        this.commands = commands;
        this.network = network;
        this.log = folder.resolve("contract.log");
        Path unused = DemoContract.jar();
        try {
            this.address = "127.0.0.1:" + Ports.free();
        } catch (IOException e) {
            throw new CommandFailure("there is no free port for the contract", e);
        }
    }

    /** The command that deploys the contract, without the options for peer and caller. */
    List<String> deployment() {
        return List.of(
                "chaincode", "deploy", "-c", DemoNetwork.CHANNEL, "-n", DemoNetwork.CHAINCODE, "--address", address);
    }

    /** Runs that command, which takes two blocks, and starts the contract under the package id that the command prints. */
    void deploy() {
        List<String> words = new ArrayList<>(deployment());
        words.addAll(network.administrator());
        StringWriter said = new StringWriter();
        if (commands.execute(new PrintWriter(said), words) != 0) {
            throw new CommandFailure("the contract cannot be deployed: " + said);
        }
        String text = said.toString().strip();
        network.add(new DemoContract(address, text.substring(text.lastIndexOf(' ') + 1), log));
    }

    /** Whether the contract answers. */
    boolean answers() {
        try (Connection connection = connect()) {
            return new GatewayClient(connection, DemoNetwork.CHANNEL)
                    .evaluate(call("owner", "anything"))
                    .isEmpty();
        } catch (CommandFailure notYet) {
            return false;
        }
    }

    /** Has each rival's claim of one name endorsed before any claim is ordered; gives the verdict on each. */
    List<String> race(String name, List<String> rivals) {
        try (Connection connection = connect()) {
            GatewayClient gateway = new GatewayClient(connection, DemoNetwork.CHANNEL);
            Map<String, GatewayClient.Endorsed> claims = new LinkedHashMap<>();
            rivals.forEach(rival -> claims.put(rival, gateway.endorse(call("claim", name, rival), List.of())));
            return claims.entrySet().stream()
                    .map(claim -> claim.getKey() + " "
                            + gateway.order(claim.getValue()).getResult())
                    .toList();
        }
    }

    /** The first peer runs the contract; the other peers only validate. */
    private Connection connect() {
        return network.connect(network.peers().get(0), "User1");
    }

    private static Call call(String... words) {
        return Call.of(DemoNetwork.CHAINCODE, List.of(words));
    }
}
