package dev.grapevine.interop;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.grapevine.cli.demo.Browser;
import dev.grapevine.interop.lab.Command;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.interop.lab.Organisation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads the status page in Chromium, with a client certificate, beside Go peers of two organisations. */
@FabricScenario
class StatusPageTest {
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    @TempDir
    private Path home;

    @Test
    void thePageFollowsGoPeersOfTwoOrganisationsOverTls() throws IOException {
        Optional<Path> chromium = Browser.installed();
        assumeTrue(chromium.isPresent(), "there is no Chromium on the path");
        try (FabricNetwork network = FabricNetwork.start("status-page")) {
            Organisation own = network.grapevine().organisation();
            Path tls = own.peer("peer2").resolve("tls");
            GrapevineNode node = network.joinGrapevine(Map.of(
                    "CORE_OPERATIONS_TLS_ENABLED", "true",
                    "CORE_OPERATIONS_TLS_CERT_FILE", tls.resolve("server.crt").toString(),
                    "CORE_OPERATIONS_TLS_KEY_FILE", tls.resolve("server.key").toString(),
                    "CORE_OPERATIONS_TLS_CLIENTROOTCAS_FILES",
                            own.tlsAuthority().toString()));
            LabPeer foreign = network.peer0OfOrg2();
            try (Browser browser = openAsAdministrator(chromium.get(), own, node.pageUrl())) {
                awaitText(browser, "#facts", "Peers alive\n4");
                assertThat(browser.text("#organisations")).containsSubsequence("Org1MSP", "Org2MSP");
                assertThat(browser.text(row(node))).contains("this peer");
                assertThat(browser.text(row(network.peer0()))).contains("peer0.org1.lab Fabric");
                assertThat(browser.text(row(foreign))).contains("peer0.org2.lab Fabric");

                network.submit(1, 100);
                awaitText(browser, "#blocks tr .number", "1");
                awaitText(browser, row(foreign) + " [title=height]", "2");
                awaitText(browser, "#agreement", "Org2MSP agrees");
                awaitText(browser, "#health", "Ready");

                foreign.kill();
                awaitText(browser, row(foreign), "offline");
                awaitText(browser, "#faults", "no peer is left of Org2MSP");
                assertThat(browser.text("#health")).doesNotContain("all is well");

                node.pause();
                browser.evaluate("document.querySelector('#doctor summary').click()");
                awaitText(browser, "#health", "No response");
                awaitText(browser, "#findings", "This peer does not respond.");
                node.resume();
                awaitText(browser, "#findings", network.peer0().address() + " responds and accepts this peer");
            }
        }
    }

    /** Chromium finds its certificates below the home directory, and its profile lets it present one without a dialogue. */
    private Browser openAsAdministrator(Path chromium, Organisation organisation, String url) throws IOException {
        String store = "sql:" + Files.createDirectories(home.resolve(".pki/nssdb"));
        Path tls = organisation.user("Admin").resolve("tls");
        run(
                "openssl",
                "pkcs12",
                "-export",
                "-in",
                tls + "/client.crt",
                "-inkey",
                tls + "/client.key",
                "-out",
                "admin.p12",
                "-passout",
                "pass:");
        run("certutil", "-d", store, "-N", "--empty-password");
        run(
                "certutil",
                "-d",
                store,
                "-A",
                "-n",
                "authority",
                "-t",
                "C,,",
                "-i",
                organisation.tlsAuthority().toString());
        run("pk12util", "-d", store, "-i", "admin.p12", "-W", "");
        Path profile = home.resolve("profile");
        Files.writeString(Files.createDirectories(profile.resolve("Default")).resolve("Preferences"), """
                {"profile": {"content_settings": {"exceptions": {"auto_select_certificate":
                  {"https://localhost:*,*": {"setting": {"filters": [{}]}}}}}}}
                """);
        Path launcher = Files.writeString(
                home.resolve("chromium"), "#!/bin/sh\nHOME='%s' exec '%s' \"$@\"\n".formatted(home, chromium));
        Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
        return Browser.open(launcher, profile, url);
    }

    private void run(String... command) {
        Command.succeed(home, Map.of(), List.of(command));
    }

    private static String row(LabPeer peer) {
        return "#peer-" + peer.pkiId();
    }

    private static void awaitText(Browser browser, String selector, String text) {
        eventually(PATIENCE, () -> assertThat(browser.text(selector)).contains(text));
    }
}
