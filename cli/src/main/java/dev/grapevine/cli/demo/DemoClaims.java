package dev.grapevine.cli.demo;

import dev.grapevine.cli.CommandFailure;
import dev.grapevine.cli.Grapevine;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.cli.client.GatewayClient.Call;
import dev.grapevine.simulation.bench.Ports;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The chaincode of the demonstration, as its administrator deploys it and its clients call it. */
final class DemoClaims {
    private final DemoNetwork network;
    private final String address;
    private final Path log;

    /** @throws CommandFailure if the contract is missing */
    DemoClaims(DemoNetwork network, Path folder) {
        this.network = network;
        this.log = folder.resolve("contract.log");
        Path unused = DemoContract.jar();
        try {
            this.address = "127.0.0.1:" + Ports.free();
        } catch (IOException e) {
            throw new CommandFailure("there is no free port for the contract", e);
        }
    }

    /** The command that deploys the contract, without the options for peers and caller. */
    List<String> deployment() {
        return List.of(
                "chaincode", "deploy", "-c", DemoNetwork.CHANNEL, "-n", DemoNetwork.CHAINCODE, "--address", address);
    }

    /** Runs that command, which takes two blocks, and starts the contract under the package id that the command prints. */
    void deploy() {
        List<String> words = new ArrayList<>(deployment());
        words.addAll(network.administrator());
        network.peers().stream().skip(1).forEach(peer -> words.add("--install-on=" + peer.address()));
        StringWriter said = new StringWriter();
        if (Grapevine.run(new PrintWriter(said), words) != 0) {
            throw new CommandFailure("the contract cannot be deployed: " + said);
        }
        String text = said.toString().strip();
        network.add(new DemoContract(address, text.substring(text.lastIndexOf(' ') + 1), log));
    }

    /** Whether the contract answers through the gateway of the first peer. */
    boolean answers() {
        try {
            return owner(network.peers().get(0), "anything").isEmpty();
        } catch (CommandFailure notYet) {
            return false;
        }
    }

    private String owner(DemoPeer peer, String name) {
        try (Connection connection = network.connect(peer, "User1")) {
            return new GatewayClient(connection, DemoNetwork.CHANNEL)
                    .evaluate(Call.of(DemoNetwork.CHAINCODE, List.of("owner", name)))
                    .toStringUtf8();
        }
    }

    /** Has each rival's claim of one name endorsed, at the peers in turn, before any claim is ordered; gives the verdict on each. */
    List<String> race(String name, List<String> rivals) {
        List<Connection> connections = network.peers().stream()
                .limit(rivals.size())
                .map(peer -> network.connect(peer, "User1"))
                .toList();
        try {
            List<GatewayClient> gateways = IntStream.range(0, rivals.size())
                    .mapToObj(rival ->
                            new GatewayClient(connections.get(rival % connections.size()), DemoNetwork.CHANNEL))
                    .toList();
            List<GatewayClient.Endorsed> claims = IntStream.range(0, rivals.size())
                    .parallel()
                    .mapToObj(rival -> gateways.get(rival)
                            .endorse(
                                    Call.of(DemoNetwork.CHAINCODE, List.of("claim", name, rivals.get(rival))),
                                    List.of()))
                    .toList();
            return IntStream.range(0, rivals.size())
                    .mapToObj(rival -> rivals.get(rival) + " "
                            + gateways.get(0).order(claims.get(rival)).getResult())
                    .toList();
        } finally {
            connections.forEach(Connection::close);
        }
    }
}
