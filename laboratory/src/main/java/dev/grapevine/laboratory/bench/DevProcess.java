package dev.grapevine.laboratory.bench;

import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.TlsFiles;
import dev.grapevine.cli.console.Installation;
import dev.grapevine.cli.demo.NodeProcess;
import dev.grapevine.cli.demo.WorkFolder;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.devnet.support.Outcomes;
import dev.grapevine.laboratory.bench.rig.ProcessLoad;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.MspId;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A run of {@code grapevine dev} in a new directory, with the JVM options of this process. */
final class DevProcess implements AutoCloseable {
    private final WorkFolder directory = WorkFolder.of(null);
    private final int port;
    private final NodeProcess process;
    private final long start;

    DevProcess(List<String> options) throws IOException {
        port = Ports.freeRun(3);
        List<String> arguments = new ArrayList<>(List.of("dev", "--dir=" + directory.path(), "--port=" + port));
        arguments.addAll(options);
        List<String> command = NodeProcess.java(
                Installation.MAIN_CLASS, ManagementFactory.getRuntimeMXBean().getInputArguments(), arguments);
        process = new NodeProcess(
                "the network", command, Map.of(), directory.path().resolve("output"));
        start = System.nanoTime();
        process.start();
    }

    void awaitReady() throws IOException {
        Outcomes.await(
                () -> !process.isAlive() || process.lastWords().contains("The network is ready."), "the network");
        if (!process.isAlive()) {
            throw new IOException("the network has exited:\n" + process.lastWords());
        }
    }

    double millisSinceStart() {
        return (System.nanoTime() - start) / 1e6;
    }

    Connection connect() {
        Path user = directory
                .path()
                .resolve("organizations/peerOrganizations/org1.example.com/users/User1@org1.example.com");
        return Connection.open(
                "localhost:" + (port + 1),
                new MemberFiles(new MspId("Org1MSP"), user).identity(),
                new TlsFiles(user.resolve("tls/ca.crt"), null, null));
    }

    double peakMebibytes() {
        return new ProcessLoad(process.handle()).peakMebibytes();
    }

    @Override
    public void close() {
        process.stop();
        directory.close();
    }
}
