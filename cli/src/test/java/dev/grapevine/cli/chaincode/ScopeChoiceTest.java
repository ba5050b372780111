package dev.grapevine.cli.chaincode;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.cli.CommandRun;
import dev.grapevine.data.Scope;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An administrator uses shared data, events, requests and leases on peers of two organisations. */
@Tag("system")
@Tag("full")
class ScopeChoiceTest {
    @AutoClose
    private final ChaincodeNetwork network;

    ScopeChoiceTest(@TempDir Path directory) throws IOException {
        network = new ChaincodeNetwork(directory);
    }

    private CommandRun run(ChaincodeNetwork.Peer peer, String command) {
        int organisation = peer.address.equals(network.org2.address) ? 2 : 1;
        String connection = " --peer=%s --msp-id=Org%dMSP --identity=%s"
                .formatted(
                        peer.address,
                        organisation,
                        network.material.user(organisation, "Admin").directory());
        return CommandRun.of(
                (command + connection + (command.startsWith("lease hold") ? " -- true" : "")).split(" ", -1));
    }

    private String output(ChaincodeNetwork.Peer peer, String command) {
        CommandRun run = run(peer, command);
        assertThat(run.exitCode()).as(command + ": " + run.err()).isZero();
        return run.out();
    }

    @Test
    void aPeerDemandsExactlyOneScope() {
        for (String command : List.of(
                "data put prices tea 3",
                "data get prices tea",
                "data list prices",
                "data delete prices tea",
                "event publish sale tea",
                "event watch sale",
                "ask version",
                "lease hold report --voters=a",
                "lease take report --voters=a",
                "lease show report --voters=a",
                "lease release report")) {
            CommandRun unchosen = run(network.org1, command);
            assertThat(unchosen.err()).as(command).contains("give --organisation", "or --all-organisations");
            assertThat(unchosen.exitCode()).as(command).isOne();
            assertThat(run(network.org1, command + " --organisation --all-organisations")
                            .exitCode())
                    .as(command)
                    .isEqualTo(2);
        }
        assertThat(output(network.org1, "cluster members")).contains(network.org2.address);
    }

    @Test
    void dataEventsAndRequestsReachOnlyTheChosenScope() {
        output(network.org1, "data put prices tea 3 --organisation");
        output(network.org1, "data put prices coffee 4 --all-organisations");
        eventually(() -> assertThat(output(network.strict, "data list prices --organisation"))
                .contains("tea"));
        eventually(() -> assertThat(output(network.org2, "data list prices --all-organisations"))
                .contains("coffee")
                .doesNotContain("tea"));

        List<String> inside =
                heard(network.strict, Scope.organisation(network.org1.member().mspId()));
        List<String> outside = heard(network.org2, Scope.EVERYBODY);
        output(network.org1, "event publish sale tea --organisation");
        output(network.org1, "event publish sale coffee --all-organisations");
        eventually(() -> assertThat(inside).containsExactly("tea"));
        eventually(() -> assertThat(outside).containsExactly("coffee"));

        assertThat(output(network.org1, "ask version --organisation"))
                .contains(network.strict.address)
                .doesNotContain(network.org2.address);
        assertThat(output(network.org1, "ask version --all-organisations"))
                .contains(network.strict.address, network.org2.address);
    }

    private static List<String> heard(ChaincodeNetwork.Peer peer, Scope scope) {
        List<String> events = new CopyOnWriteArrayList<>();
        peer.running
                .data(scope)
                .events("sale")
                .watch(Runnable::run, event -> events.add(event.value().toStringUtf8()));
        return events;
    }

    @Test
    void eachScopeHasItsOwnLeases() {
        String voters = " --voters=" + network.org1.files().getFileName();
        output(network.org1, "lease take report --organisation" + voters);

        assertThat(run(network.strict, "lease take report --organisation" + voters)
                        .err())
                .contains("has it");
        assertThat(run(network.org1, "lease show report --all-organisations" + voters)
                        .err())
                .contains("nobody has the lease");
        assertThat(run(network.org1, "lease release report --all-organisations").err())
                .contains("does not hold");

        output(network.org1, "lease release report --organisation");
        output(network.strict, "lease hold report --organisation" + voters);
        assertThat(run(network.org1, "lease show report --organisation" + voters)
                        .err())
                .contains("nobody has the lease");
    }
}
