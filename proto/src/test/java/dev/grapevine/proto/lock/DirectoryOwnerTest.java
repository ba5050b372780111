package dev.grapevine.proto.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class DirectoryOwnerTest {
    private static final int USER = 12345;

    private final Path data;
    private final Path outside;

    DirectoryOwnerTest(@TempDir Path directory) throws IOException {
        assumeTrue(owner(directory) == 0, "only root can give files away");
        data = Files.createDirectory(directory.resolve("data"));
        outside = Files.createDirectory(directory.resolve("outside"));
        Files.setAttribute(data, "unix:uid", USER);
    }

    private static int owner(Path path) throws IOException {
        return (Integer) Files.getAttribute(path, "unix:uid");
    }

    private static Path create(Path file) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.createFile(file);
    }

    private void lockAndRelease() throws IOException {
        LockFile.tryTake(data.resolve("lock")).orElseThrow().close();
    }

    @Test
    void theOwnerGetsTheNodesFilesButNotTheOperators() throws IOException {
        Path table = create(data.resolve("ledgers/lab/chain/1.sst"));
        Files.createLink(data.resolve("ledgers/lab/copy"), table);
        Path key = create(data.resolve("msp/key"));

        lockAndRelease();

        assertThat(List.of(owner(table), owner(table.getParent()), owner(data.resolve("lock"))))
                .containsOnly(USER);
        assertThat(owner(key)).isZero();
    }

    @Test
    void noLinkLeadsToAFileOutside() throws IOException {
        Path file = create(outside.resolve("file"));
        Path shared = create(outside.resolve("shared"));
        Path snapshots = Files.createDirectory(data.resolve("snapshots"));
        Files.createSymbolicLink(data.resolve("ledgers"), outside);
        Files.createSymbolicLink(data.resolve("lock"), file);
        Files.createSymbolicLink(snapshots.resolve("directory"), outside);
        Files.createSymbolicLink(snapshots.resolve("file"), file);
        Files.createLink(snapshots.resolve("hard"), shared);

        lockAndRelease();

        assertThat(List.of(owner(outside), owner(file), owner(shared))).containsOnly(0);
        assertThat(owner(snapshots)).isEqualTo(USER);
    }

    @Test
    void theOwnersLedgersMayBeOnAnotherVolume() throws IOException {
        Files.setAttribute(outside, "unix:uid", USER);
        Files.createSymbolicLink(data.resolve("ledgers"), outside);
        Path mark = create(outside.resolve("+paused/lab"));

        lockAndRelease();

        assertThat(owner(mark)).isEqualTo(USER);
    }

    @Test
    void onAVolumeOfRootTheOwnerIsTheUserWhoRanThePeer() throws IOException {
        Files.setAttribute(data, "unix:uid", 0);
        Files.setAttribute(create(data.resolve("incarnation")), "unix:uid", USER);
        Path mark = create(data.resolve("ledgers/+paused/lab"));

        lockAndRelease();

        assertThat(owner(mark)).isEqualTo(USER);
        assertThat(owner(data)).isZero();
    }

    @Test
    void aLinkToAnAbsentVolumeIsLeftForTheCommandToReport() throws IOException {
        Files.createSymbolicLink(data.resolve("ledgers"), outside.resolve("unmounted"));

        lockAndRelease();

        assertThat(owner(data.resolve("lock"))).isEqualTo(USER);
    }
}
