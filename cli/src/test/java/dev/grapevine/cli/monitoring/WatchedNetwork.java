package dev.grapevine.cli.monitoring;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import com.google.protobuf.ByteString;
import dev.grapevine.base.ChildJvm;
import dev.grapevine.chaincode.script.Invocation;
import dev.grapevine.chaincode.script.ScriptedShim;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.cli.Grapevine;
import dev.grapevine.cli.demo.NodeProcess;
import dev.grapevine.crypto.config.OrdererSection.BatchLimits;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.devnet.runner.InProcessNetwork;
import dev.grapevine.devnet.runner.PeerSpec;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Endpoint;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;

/** Two peers of one organisation in processes of their own, and an orderer with the channels {@code lab} and {@code second}. */
final class WatchedNetwork implements AutoCloseable {
    final Peer first;
    final Peer second;

    private final Path directory;
    private final NetworkDescription material;
    private final NodeResources resources = NodeResources.create(1, 2);
    private final InProcessNetwork orderer;

    WatchedNetwork(Path directory) throws IOException {
        this.directory = directory;
        material = NetworkDescription.local(directory.resolve("crypto"), 1, 2)
                .withOrderers(new Endpoint("localhost", Ports.free()));
        material.generate();
        List<Block> channels = new ArrayList<>();
        for (String name : List.of("lab", "second")) {
            Block genesis = GenesisBlock.of(material.profile(new ChannelId(name))
                    .withBatch(new BatchLimits(1, 10 << 20, 2 << 20, Duration.ofSeconds(1))));
            Files.write(directory.resolve(name + ".block"), genesis.toByteArray());
            channels.add(genesis);
        }
        Endpoint listen =
                new Endpoint(PeerSpec.LOOPBACK, material.ordering().endpoint().port());
        orderer = new InProcessNetwork(material, listen, true, directory, channels, resources);
        first = new Peer(0);
        second = new Peer(1);
    }

    private CommandRun run(String words, String... more) {
        return CommandRun.of(Stream.of(
                        Stream.of(words.split(" ", -1)),
                        Stream.of("--identity=" + material.user(1, "Admin").directory(), "--msp-id=Org1MSP"),
                        Stream.of(more))
                .flatMap(part -> part)
                .toArray(String[]::new));
    }

    private static CommandRun succeed(CommandRun run) {
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run;
    }

    /** Orders a block for each transaction. They are invalid, because their chaincode is not defined. */
    void submitInvalid(String channel, int transactions) {
        succeed(CommandRun.of(
                "submit",
                "--channel=" + channel,
                "--transactions=" + transactions,
                "--orderer=" + material.ordering().endpoint(),
                "--tls-ca=" + material.orderer().tls().resolve("ca.crt"),
                "--msp-dir=" + material.user(1, "Admin").msp(),
                "--msp-id=Org1MSP"));
    }

    /** The chaincode {@code cc}, which writes the key that is its only argument. */
    record Chaincode(String id, int port) {
        Server start() throws IOException {
            ScriptedShim.Script write =
                    call -> call.put(Invocation.PUBLIC, call.argument(0), ByteString.copyFromUtf8("1"))
                            .thenApply(Invocation::success);
            return NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                    .addService(ScriptedShim.service(peer -> new ScriptedShim(write).register(id, peer)))
                    .build()
                    .start();
        }
    }

    /** Deploys or upgrades the chaincode on both peers, so that the organisation can endorse while one of them restarts. */
    Chaincode deploy() throws IOException {
        int port = Ports.free();
        String command = "chaincode deploy -c lab -n cc --json --address=localhost:" + port;
        String id = first.succeed(command).json().path("package_id").asText();
        // The second peer must know the definition, or it would propose the same one again.
        eventually(() -> assertThat(second.height()).isEqualTo(first.height()));
        second.succeed(command);
        return new Chaincode(id, port);
    }

    @Override
    public void close() throws IOException {
        try (resources;
                orderer) {
            first.process.kill();
            second.process.kill();
        }
    }

    final class Peer {
        final String operations = "127.0.0.1:" + Ports.free();
        final Path home;
        final NodeProcess process;
        private final PeerSpec spec;

        /** The property {@code alerts.program} names the launcher of another build. */
        Peer(int number) throws IOException {
            home = directory.resolve("peer" + number);
            spec = PeerSpec.of(material.peer(1, number), new Endpoint("localhost", Ports.free()), home.resolve("data"))
                    .with("operations.listenAddress", operations)
                    .with("metrics.provider", "prometheus")
                    .with("peer.gateway.enabled", true)
                    .with("peer.discovery.enabled", true)
                    .with("peer.gossip.state.enabled", true)
                    .with("peer.warmUp.enabled", false);
            String program = System.getProperty("alerts.program");
            List<String> command = new ArrayList<>(
                    program == null ? ChildJvm.of(Grapevine.class).logging().command() : List.of(program));
            command.addAll(List.of("node", "start", "--config=" + home));
            process = new NodeProcess(home.toString(), command, Map.of(), directory.resolve("peer" + number + ".log"));
        }

        /** Starts the peer with further keys, and waits until it is ready. */
        void start(Map<String, Object> keys) throws IOException {
            PeerSpec changed =
                    spec.with("peer.gossip.bootstrap", first.spec.endpoint().toString());
            for (Map.Entry<String, Object> key : keys.entrySet()) {
                changed = changed.with(key.getKey(), key.getValue());
            }
            changed.writeCoreYaml(home);
            process.start();
            URI probe = URI.create("http://" + operations + "/readyz");
            eventually(() -> assertThatNoException()
                    .isThrownBy(() -> probe.toURL().openStream().close()));
        }

        void join(String channel) {
            succeed("channel join --block=" + directory.resolve(channel + ".block"));
        }

        long height() {
            return succeed("channel info -c lab --json").json().path("height").asLong();
        }

        CommandRun call(String words) {
            return run(words, "--peer=" + spec.endpoint());
        }

        CommandRun succeed(String words) {
            return WatchedNetwork.succeed(call(words));
        }
    }
}
