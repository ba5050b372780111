package dev.grapevine.base.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.base.Syncs;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurableDirectoriesTest {
    @TempDir
    Path root;

    @Test
    void syncsEachDirectoryThatGetsANewNameAndNoOther() throws Exception {
        Files.createDirectory(root.resolve("old"));
        Path directory = root.resolve("old/new/newest");

        assertThat(Syncs.during(root, () -> DurableDirectories.create(directory)))
                .containsExactly("old/new", "old");
        assertThat(directory).isDirectory();
    }

    @Test
    void leavesALinkToADirectoryAlone() throws Exception {
        Path link = Files.createSymbolicLink(root.resolve("link"), Files.createDirectory(root.resolve("volume")));

        assertThat(Syncs.during(root, () -> DurableDirectories.create(link))).isEmpty();
        assertThat(link).isSymbolicLink();
    }

    @Test
    void aTreeIsSyncedWithItsNameAndWithoutTheTargetsOfItsLinks() throws Exception {
        Path tree = root.resolve("tree");
        Files.writeString(Files.createDirectories(tree.resolve("keys")).resolve("key"), "secret");
        Files.createSymbolicLink(tree.resolve("link"), Files.createFile(root.resolve("outside")));
        Path alias = Files.createSymbolicLink(root.resolve("alias"), tree);

        assertThat(Syncs.during(root, () -> DurableDirectories.syncTree(tree)))
                .containsExactly("tree/keys/key", "tree/keys", "tree", "");
        assertThat(Syncs.during(root.toRealPath(), () -> DurableDirectories.syncTree(alias)))
                .containsExactly("tree/keys/key", "tree/keys", "tree", "");
    }

    @Test
    void aDraftIsSyncedBeforeItGetsItsName() throws Exception {
        Path draft = Files.createDirectory(root.resolve("draft"));
        Files.writeString(draft.resolve("key"), "secret");
        Path target = Files.createDirectory(root.resolve("parent")).resolve("keys");

        assertThat(Syncs.during(root, () -> DurableDirectories.move(draft, target)))
                .containsExactly("draft/key", "draft", "parent");
        assertThat(target.resolve("key")).hasContent("secret");
    }

    @Test
    void aDeletionIsSyncedIfThereWasAFile() throws Exception {
        Path file = Files.createFile(root.resolve("mark"));

        assertThat(Syncs.during(root, () -> DurableDirectories.delete(file))).containsExactly("");
        assertThat(Syncs.during(root, () -> DurableDirectories.delete(file))).isEmpty();
    }

    @Test
    void refusesAFileInTheWay() throws Exception {
        Path file = Files.createFile(root.resolve("file"));

        assertThatThrownBy(() -> DurableDirectories.create(file)).isInstanceOf(FileSystemException.class);
        assertThatThrownBy(() -> DurableDirectories.create(file.resolve("below")))
                .isInstanceOf(FileSystemException.class);
    }
}
