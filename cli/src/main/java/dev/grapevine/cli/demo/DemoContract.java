package dev.grapevine.cli.demo;

import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Installation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The contract of {@code examples/claims-contract}, which the build puts beside the command, in a process of its own. */
public final class DemoContract extends NodeProcess {

    /** @param address where the contract listens */
    DemoContract(String address, String packageId, Path log) {
        super(
                "the contract",
                List.of(
                        ProcessHandle.current().info().command().orElse("java"),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Xmx256m",
                        "-jar",
                        jar().toString()),
                // The shim would take the variable of an administrator's shell for its own.
                Map.of(
                        "CHAINCODE_SERVER_ADDRESS",
                        address,
                        "CORE_CHAINCODE_ID_NAME",
                        packageId,
                        "CORE_PEER_TLS_ENABLED",
                        "false"),
                log);
    }

    /**
     * The contract's jar; its libraries are in {@code lib} beside it.
     *
     * @throws CommandFailure if the jar is missing
     */
    public static Path jar() {
        Path jar = Installation.resolve("demo").resolve("claims-contract.jar");
        if (!Files.isRegularFile(jar)) {
            throw new CommandFailure("the demo needs its contract in " + jar
                    + "; run it from a checkout or the archive, which include it");
        }
        return jar;
    }
}
