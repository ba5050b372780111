package dev.grapevine.interop.chaincode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.grapevine.base.ChildJvm;
import dev.grapevine.interop.lab.Command;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.GoPeer;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.interop.lab.LabPeer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A network in which a Grapevine peer of Org1 and the Go peer of Org2 build and launch {@link KeyValueContract} with the same external builder,
 * whose scripts are among the resources. Every transaction needs both endorsements.
 */
final class LaunchLab implements AutoCloseable {
    static final Duration SOON = Duration.ofMinutes(2);

    private static final String FABRIC_SOURCE = System.getProperty("fabric.source", "");

    /** The official shims. */
    enum Shim {
        GOLANG,
        JAVA,
        NODE;

        /** The type and the label of the package, and the name of the chaincode. */
        String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        boolean isGiven() {
            return switch (this) {
                case GOLANG -> !FABRIC_SOURCE.isEmpty();
                case JAVA -> true;
                case NODE -> ShimProcesses.samples().isPresent();
            };
        }
    }

    final FabricNetwork network;
    final GrapevineNode grapevine;
    final GoPeer goPeer;

    private final Path builder;
    private final Map<Shim, String> packageIds = new EnumMap<>(Shim.class);

    /** @param builder an empty directory for the builder and the list of its calls */
    LaunchLab(Path builder) throws IOException {
        this.builder = builder;
        for (String program : List.of("detect", "build", "run")) {
            assertThat(copy("launched/" + program, builder.resolve("bin"))
                            .toFile()
                            .setExecutable(true))
                    .isTrue();
        }
        network = FabricNetwork.start("launched", variables());
        goPeer = network.peer0OfOrg2();
        grapevine = network.joinGrapevine();
        network.peer1().stop();
    }

    private Map<String, String> variables() throws IOException {
        Map<String, String> variables = new HashMap<>(Map.of(
                "LAB_NOTES", builder.toString(),
                "LAB_FABRIC_SOURCE", Path.of(FABRIC_SOURCE).toAbsolutePath().toString(),
                "LAB_JAVA", ChildJvm.java(),
                "LAB_JAVA_SHIM", ShimProcesses.classPath(ShimProcesses.javaShim()),
                "LAB_NODE_MODULES",
                        Shim.NODE.isGiven() ? ShimProcesses.nodeModules().toString() : ""));
        variables.put(
                "CORE_CHAINCODE_EXTERNALBUILDERS",
                "[{name: lab, path: '%s', propagateEnvironment: [HOME, CORE_PEER_ID, %s]}]"
                        .formatted(builder, String.join(", ", variables.keySet())));
        // Without elections, a peer that has started gets its blocks at once.
        variables.put("CORE_PEER_GOSSIP_USELEADERELECTION", "false");
        variables.put("CORE_PEER_GOSSIP_ORGLEADER", "true");
        return variables;
    }

    /** Deploys the contract unless that is done, and returns its name. Skips the test if the shim is not given. */
    String deploy(Shim shim) throws IOException {
        assumeTrue(
                shim.isGiven(),
                "needs -Dfabric.source=DIR for the Go shim, or -Dfabric.samples=DIR for the Node.js shim");
        if (!packageIds.containsKey(shim)) {
            String archive = pack(shim);
            String id =
                    lifecycle(goPeer, "calculatepackageid", List.of(archive)).strip();
            List<String> definition = List.of(
                    "--channelID=" + FabricNetwork.CHANNEL,
                    "--name=" + shim.word(),
                    "--version=1",
                    "--sequence=1",
                    "--signature-policy=" + SampleChaincode.BOTH,
                    "--orderer=localhost:17050",
                    "--tls",
                    "--cafile=" + network.orderers().tlsAuthority());
            List<String> commit = new ArrayList<>(definition);
            for (LabPeer peer : List.of(grapevine, goPeer)) {
                lifecycle(peer, "install", List.of(archive));
                lifecycle(
                        peer,
                        "approveformyorg",
                        Stream.concat(definition.stream(), Stream.of("--package-id=" + id))
                                .toList());
                commit.addAll(SampleChaincode.endorser(peer.address(), peer.organisation()));
            }
            FabricNetwork.awaitHeight(SOON, goPeer.height(), List.of(grapevine));
            lifecycle(grapevine, "commit", commit);
            packageIds.put(shim, id);
        }
        return shim.word();
    }

    private String pack(Shim shim) throws IOException {
        Path directory = network.folder().resolve("packages/" + shim.word());
        Path sources = directory.resolve("src");
        switch (shim) {
            case GOLANG -> copy("launched/main.go", sources);
            case JAVA ->
                copy(
                        "KeyValueContract.class",
                        sources.resolve(getClass().getPackageName().replace('.', '/')));
            case NODE -> {
                copy("launched/index.js", sources);
                copy("launched/package.json", sources);
            }
        }
        Files.writeString(
                directory.resolve("metadata.json"), "{\"type\": \"%s\", \"label\": \"%<s\"}".formatted(shim.word()));
        Command.succeed(directory, Map.of(), List.of("tar", "-czf", "code.tar.gz", "src"));
        Command.succeed(directory, Map.of(), List.of("tar", "-czf", "package.tar.gz", "metadata.json", "code.tar.gz"));
        return directory.resolve("package.tar.gz").toString();
    }

    private static Path copy(String resource, Path directory) throws IOException {
        Path file = Files.createDirectories(directory).resolve(Path.of(resource).getFileName());
        try (InputStream content = LaunchLab.class.getResourceAsStream(resource)) {
            Files.copy(content, file);
        }
        return file;
    }

    private String lifecycle(LabPeer peer, String command, List<String> arguments) {
        Command.Result result = network.peerCommand(
                peer,
                Stream.concat(Stream.of("lifecycle", "chaincode", command), arguments.stream())
                        .toArray(String[]::new));
        assertThat(result.exit())
                .as("%s at %s: %s", command, peer, result.errors())
                .isZero();
        return result.output();
    }

    /** The calls of {@code detect} and {@code build} so far, each with the name of its peer. */
    List<String> builderCalls() throws IOException {
        return Files.readAllLines(builder.resolve("calls"));
    }

    /** The process of a peer's last launch, which must be running. */
    ProcessHandle process(LabPeer peer, Shim shim) throws IOException {
        Path build = network.folder()
                .resolve("data/%s/externalbuilder/builds/%s"
                        .formatted(peer.name(), packageIds.get(shim).replace(':', '-')));
        return ProcessHandle.of(Long.parseLong(
                        Files.readString(build.resolve("bld/pid")).strip()))
                .orElseThrow();
    }

    @Override
    public void close() {
        grapevine.stop();
        network.close();
    }
}
