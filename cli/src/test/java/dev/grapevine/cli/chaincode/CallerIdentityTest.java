package dev.grapevine.cli.chaincode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.node.server.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls a peer with its own identity, and with directories that cryptogen has not written. */
@Tag("system")
@Tag("full")
class CallerIdentityTest {
    @AutoClose
    private final ChaincodeNetwork network;

    CallerIdentityTest(@TempDir Path directory) throws IOException {
        network = new ChaincodeNetwork(directory);
    }

    private CommandRun run(Path caller, String command, String... more) {
        return CommandRun.of(Stream.of(
                        List.of(command.split(" ")),
                        List.of(more),
                        List.of("--peer=" + network.org1.address, "--identity=" + caller, "--msp-id=Org1MSP"))
                .flatMap(List::stream)
                .toArray(String[]::new));
    }

    private static void assertAccepted(CommandRun run) {
        assertThat(run.exitCode()).as(run.err()).isZero();
    }

    private void assertDenied(Path caller, String command) {
        CommandRun run = run(caller, command);
        assertThat(run.exitCode()).as(command + ": " + run.err()).isOne();
        assertThat(run.err()).as(command).containsPattern("(?i)admin|writers|access denied");
    }

    @Test
    void aPeerMayReadFromItselfAndNoMore() throws IOException {
        network.deploy("shop", Ports.free());
        Path own = network.org1.files();

        for (String command : List.of(
                "peers",
                "peers -c lab",
                "chaincode list -c lab",
                "ledger missing -c lab",
                "ledger verify",
                "snapshot list -c lab",
                "cluster members",
                "data list prices --organisation")) {
            assertAccepted(run(own, command));
            assertDenied(network.strict.files(), command);
        }
        for (String command : List.of(
                "channel list", "channel info -c lab", "ledger list -c lab -n shop", "ledger conflicts -c lab")) {
            assertAccepted(run(own, command));
        }
        String show = "lease show report --organisation --voters " + own.getFileName();
        assertThat(run(own, show).err()).contains("nobody has the lease");
        assertDenied(network.strict.files(), show);
        for (String command : List.of(
                "channel leave -c lab",
                "ledger backup",
                "ledger repair",
                "ledger erase",
                "node drop-revocations",
                "ledger reconcile -c lab",
                "snapshot request -c lab",
                "data put prices tea 3 --organisation",
                "data delete prices tea --all-organisations",
                "event publish sale tea --organisation",
                "lease release report --organisation",
                "chaincode query -c lab -n shop get tea",
                "chaincode deploy -c lab -n other --address localhost:1")) {
            assertDenied(own, command);
        }
    }

    @Test
    void anAdministratorMayHaveFabricCasLayoutOrNoTlsDirectory() throws IOException {
        Path admin = network.material.user(1, "Admin").directory();
        Path tls = admin.resolve("tls");
        for (var file : Map.of("client.crt", "signcerts", "client.key", "keystore", "ca.crt", "tlscacerts")
                .entrySet()) {
            Files.move(
                    tls.resolve(file.getKey()),
                    Files.createDirectory(tls.resolve(file.getValue())).resolve("file"));
        }
        Files.copy(network.org1.member().key(), tls.resolve("keystore/0_sk"));
        assertAccepted(run(admin, "peers"));

        PrivateFiles.deleteTree(tls);
        Path other = network.org1.member().tls();
        String certificate = "--tls-cert=" + other.resolve("server.crt");
        String key = "--tls-key=" + other.resolve("server.key");
        assertAccepted(run(admin, "peers", certificate, key));

        PrivateFiles.deleteTree(admin.resolve("msp/tlscacerts"));
        assertThat(run(admin, "peers").err()).contains("has no TLS CA");
        assertAccepted(run(admin, "peers", certificate, key, "--tls-ca=" + other.resolve("ca.crt")));
    }
}
