package dev.grapevine.chaincode.builder;

import static dev.grapevine.chaincode.builder.ScriptedBuilders.RUN;
import static dev.grapevine.chaincode.builder.ScriptedBuilders.list;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.chaincode.TestArchive;
import dev.grapevine.chaincode.install.ChaincodePackage;
import dev.grapevine.chaincode.launch.Launches;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Detecting, building, releasing, and the builds that are kept. */
@Tag("system")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BuilderLauncherTest extends BuilderFixture {
    BuilderLauncherTest(@TempDir Path directory) throws IOException {
        super(directory);
    }

    private void assertNothingIsLeft() throws IOException {
        assertThat(host.packages.ids()).isEmpty();
        assertThat(list(builds)).isEmpty();
        assertThat(list(host.scratch)).isEmpty();
    }

    @Test
    void theFirstBuilderThatAcceptsBuildsAndItsResultIsKeptAsAGoPeerKeepsIt() throws IOException {
        Launches peer = installed(
                new ExternalBuilder("missing", builders.directory().resolve("missing"), List.of()),
                builders.add("declining", "detect", "exit 1"),
                builders.add(
                        "first",
                        "detect",
                        "test -f \"$1/src/main.go\" -a -f \"$2/metadata.json\"",
                        "build",
                        """
                        for each in "$@"; do basename "$each"; done >"$NOTES/arguments"
                        cp -p "$1/src/tool" "$2/metadata.json" "$3"
                        """,
                        "release",
                        """
                        test -f "$1/tool" && mkdir -p "$2/statedb/couchdb/indexes"
                        echo {} >"$2/statedb/couchdb/indexes/released.json"
                        """),
                builders.add("second", "detect", "", "build", ""));

        assertThat(builders.calls())
                .containsExactly("declining detect", "first detect", "first build", "first release");
        assertThat(builders.note("arguments").lines()).containsExactly("src", "metadata", "bld");
        assertThat(list(kept))
                .map(entry -> entry.getFileName().toString())
                .containsExactlyInAnyOrder("build-info.json", "bld", "release");
        assertThat(kept.resolve("build-info.json")).hasContent("{\"builder_name\":\"first\"}");
        assertThat(kept.resolve("bld/metadata.json")).hasContent(METADATA);
        assertThat(Files.getPosixFilePermissions(kept.resolve("bld/tool")))
                .isEqualTo(PosixFilePermissions.fromString("rwxr-xr-x"));
        assertThat(peer.databaseFiles(shop).join()).containsOnlyKeys("statedb/couchdb/indexes/released.json");
        assertThat(list(host.scratch)).isEmpty();
    }

    @Test
    void aServiceThatNoBuilderAcceptsGoesToTheBuiltInLauncher() throws IOException {
        host.install(
                peer(builders.add("declining", "detect", "exit 1")),
                new TestArchive()
                        .file("connection.json", "{\"address\": \"a:1\"}")
                        .asPackage("ccaas", "service"));

        assertThat(builders.calls()).containsExactly("declining detect");
        assertThat(list(builds)).isEmpty();
    }

    @Test
    void theBuiltInLauncherHasThePlaceOfFabricsBuilderForServices() throws IOException {
        host.install(
                peer(
                        new ExternalBuilder("ccaas", builders.directory().resolve("ccaas_builder"), List.of()),
                        builders.add("greedy", "detect", "", "build", "")),
                new TestArchive()
                        .file("connection.json", "{\"address\": \"a:1\"}")
                        .asPackage("ccaas", "service"));

        assertThat(list(builds)).isEmpty();
    }

    @Test
    void programsGetOnlyTheUsualVariablesAndThoseThatArePropagated() throws IOException {
        host.environment.putAll(Map.of("TMPDIR", "/t", "HOME", "/h", "WANTED", "yes", "SECRET", "no"));
        Path path = builders.add("mine", "detect", "", "build", "env >\"$NOTES/env\"")
                .path();

        installed(new ExternalBuilder("mine", path, List.of("WANTED", "UNSET")));

        assertThat(builders.note("env").lines())
                .as("but for the mark by which orphans are found, and the shell's own variables")
                .filteredOn(line -> !line.matches("(GRAPEVINE_BUILDER_PROCESS|PWD|OLDPWD|SHLVL|_)=.*"))
                .containsExactlyInAnyOrder("PATH=" + System.getenv("PATH"), "TMPDIR=/t", "WANTED=yes");
    }

    @Test
    void aFailedBuildShowsItsStatusAndTheEndOfItsOutputAndLeavesNothing() throws IOException {
        Launches peer = peer(
                builders.add("broken", "detect", "", "build", """
                        mkdir "$1/cache" && touch "$1/cache/module" && chmod 555 "$1/cache"
                        echo 'the beginning' >&2; seq 100 >&2; printf 'main.go:1: syntax error' >&2; exit 3"""), builders.add("next", "detect", "", "build", ""));

        assertThatThrownBy(() -> host.install(peer, SHOP))
                .hasMessageContaining("could not build chaincode: external builder failed: external builder failed to"
                        + " build: external builder 'broken' failed: exit status 3")
                .hasMessageEndingWith("\n100\nmain.go:1: syntax error")
                .hasMessageNotContaining("the beginning");
        assertThat(builders.calls()).containsExactly("broken detect", "broken build");
        assertNothingIsLeft();
    }

    @ParameterizedTest
    @CsvSource({"ln -s /etc/passwd, absolute symlink", "ln -s ../src, pointing outside", "mkfifo, unsupported file"})
    void aBuildThatDependsOnAnythingOutsideOfItFailsEveryTime(String command, String reason) throws IOException {
        Launches peer = peer(builders.add("linking", "detect", "", "build", command + " \"$3/entry\""));

        assertThatThrownBy(() -> host.install(peer, SHOP)).hasMessageContaining(reason);
        assertThatThrownBy(() -> host.install(peer, SHOP)).hasMessageContaining(reason);
        assertNothingIsLeft();
    }

    @Test
    void aRelativeLinkInsideABuildIsKeptAsALink() throws IOException {
        installed(builders.add("linking", "detect", "", "build", "mkdir \"$3/.bin\"; ln -s ../tool \"$3/.bin/tool\""));

        assertThat(Files.readSymbolicLink(kept.resolve("bld/.bin/tool"))).hasToString("../tool");
    }

    @Test
    void codeWithAnEscapingPathOrALinkIsRefusedAndNothingIsWrittenOutside() throws IOException {
        Launches peer = peer(builders.running(RUN));
        Path outside = builders.directory().resolve("x");

        for (String name : List.of("../x", "src/../../../x", outside.toString())) {
            assertThatThrownBy(() ->
                            host.install(peer, new TestArchive().file(name, "x").asPackage("golang", "a")))
                    .hasMessageContaining("tar contains the absolute or escaping path");
        }
        ChaincodePackage throughALink = new TestArchive()
                .link("src", builders.directory().toString())
                .file("src/x", "x")
                .asPackage("golang", "a");
        assertThatThrownBy(() -> host.install(peer, throughALink)).hasMessageContaining("'src' is not a regular file");

        assertThat(outside).doesNotExist();
        assertThat(builders.calls()).isEmpty();
        assertNothingIsLeft();
    }

    @Test
    void aReleasedAddressIsDialledEvenIfItsBuilderIsGoneAndRunIsNotCalled() throws IOException {
        try (ServerSocket service = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            installed(builders.add("service", "detect", "", "build", "", "run", RUN, "release", """
                    mkdir -p "$2/chaincode/server"
                    echo '{"address": "127.0.0.1:%d", "dial_timeout": 60000000000}' >"$2/chaincode/server/connection.json"
                    """.formatted(
                            service.getLocalPort())));

            peer(builders.add("another", "detect", "")).keep(Set.of(shop));

            service.accept().close();
            assertThat(builders.calls()).containsExactly("service detect", "service build", "service release");
        }
    }

    @Test
    void aTalkativeBuilderNeitherBlocksNorFillsTheMemory() throws IOException {
        Launches peer = peer(builders.add("talkative", "detect", "", "build", """
                head -c 100000000 /dev/zero
                head -c 3000000 /dev/zero | tr '\\0' x >&2; echo >&2; echo 'the end' >&2; exit 1"""));

        assertThatThrownBy(() -> host.install(peer, SHOP))
                .hasMessageEndingWith("xx…\nthe end")
                .message()
                .hasSizeLessThan(10_000);
    }

    @Test
    void aGoPeersBuildIsUsedUnderTheBuildersNameUnlessItIsUnfinished() throws IOException {
        host.packages.add(SHOP);
        Files.createDirectories(kept.resolve("release"));
        Files.createDirectories(kept.resolve("bld"));
        Files.writeString(kept.resolve("build-info.json"), "{\"builder_name\":\"plain\"}");

        assertThatThrownBy(peer(builders.add("renamed", "detect", "")).open(shop)::join)
                .hasMessageContaining(
                        "was already built with builder 'plain', but that builder is no longer available");
        assertThatThrownBy(peer(builders.running("exit 7")).open(shop)::join).hasMessageContaining("exit status 7");
        assertThat(builders.calls()).containsExactly("plain run");

        Files.delete(kept.resolve("bld"));
        assertThatThrownBy(peer(builders.running("exit 7")).open(shop)::join).hasMessageContaining("exit status 7");
        assertThat(builders.calls()).containsExactly("plain run", "plain detect", "plain build", "plain run");
    }

    @ParameterizedTest
    @CsvSource({"4", "175"})
    void theBuildDirectoryEndsWithThePackagesHashAsOnAGoPeer(int labelLength) throws IOException {
        ChaincodePackage source = new TestArchive().asPackage("golang", "x".repeat(labelLength));

        host.install(
                peer(builders.add("k8s", "detect", "", "build", "basename \"$(dirname \"$1\")\" >\"$NOTES/name\"")),
                source);

        assertThat(builders.note("name").strip())
                .matches("fabric-x{4,}-" + source.id().text().substring(labelLength + 1) + "\\d+");
    }
}
