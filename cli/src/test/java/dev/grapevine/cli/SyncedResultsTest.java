package dev.grapevine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.Syncs;
import dev.grapevine.cli.console.Output;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A file that a command reports as written survives a power cut. */
class SyncedResultsTest {
    @TempDir
    private Path root;

    @Test
    void generatedAndAddedKeysAreSynced() throws Exception {
        String keys = root.resolve("new/keys").toString();
        String one = configWithPeers(1);
        String two = configWithPeers(2);

        assertSynced(() -> run("crypto", "generate", "--config", one, "--output", keys));
        assertSynced(() -> run("crypto", "extend", "--config", two, "--input", keys));
    }

    @Test
    void aClusterAndItsLaterMembersAreSynced() throws Exception {
        String cluster = root.resolve("new/cluster").toString();

        assertSynced(() -> run("cluster", "init", "web1", "--output", cluster));
        assertSynced(() -> run("cluster", "init", "web2", "--output", cluster));
    }

    @Test
    void aSavedBlockIsSynced() throws Exception {
        assertSynced(() -> Output.save(Block.getDefaultInstance(), root.resolve("lab.block")));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aBlockCanBeSavedToADevice() throws Exception {
        Path device = Path.of("/dev/null");

        assertThat(Syncs.during(device.getParent(), () -> Output.save(Block.getDefaultInstance(), device)))
                .isEmpty();
    }

    private String configWithPeers(int count) throws IOException {
        return Files.writeString(
                        root.resolve(count + ".yaml"),
                        "PeerOrgs: [{Name: Org1, Domain: org1.example.com, Template: {Count: " + count + "}}]")
                .toString();
    }

    private static void run(String... words) {
        CommandRun run = CommandRun.of(words);
        assertThat(run.exitCode()).as(run.err()).isZero();
    }

    /** Each new file and directory must be synced, and so must the directory that has its name. A draft counts under its final name. */
    private void assertSynced(Syncs.Writing command) throws Exception {
        List<Path> before = entries();
        List<String> synced = Syncs.during(root, command);

        Set<String> changed = new TreeSet<>();
        for (Path entry : entries()) {
            if (!before.contains(entry)) {
                changed.add(root.relativize(entry).toString());
                changed.add(root.relativize(entry.getParent()).toString());
            }
        }
        assertThat(changed).isNotEmpty();
        assertThat(synced.stream().map(name -> name.replaceAll("(^|/)\\.?([^/]+)\\.new(?=/|$)", "$1$2")))
                .containsAll(changed);
    }

    private List<Path> entries() throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            return all.toList();
        }
    }
}
