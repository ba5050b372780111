package dev.grapevine.chaincode.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.chaincode.TestArchive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PackageFolderTest {
    private final ChaincodePackage basic = new TestArchive().asPackage("ccaas", "basic");

    @TempDir
    Path directory;

    @Test
    void aPackageIsStoredUnderAGoPeersNameAndOnlyItsOwnerCanReadIt() throws IOException {
        new PackageFolder(directory, () -> {}).add(basic);

        Path file = directory.resolve(basic.id().text().replace(':', '.') + ".tar.gz");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(new PackageFolder(directory, () -> {}).file(basic.id())).contains(basic.file());
    }

    @Test
    void theFileAndThenItsDirectoryAreSyncedBeforeAnInstallationReturns() throws IOException {
        Path packages = directory.resolve("chaincodes");
        Path events = directory.resolve("syncs.jfr");
        try (Recording syncs = new Recording()) {
            syncs.enable("jdk.FileForce").withoutThreshold();
            syncs.start();
            new PackageFolder(packages, () -> {}).add(basic);
            syncs.dump(events);
        }

        assertThat(RecordingFile.readAllEvents(events))
                .map(sync -> String.valueOf(sync.getString("path")))
                .filteredOn(path -> path.startsWith(directory.toString()))
                .satisfiesExactly(
                        above -> assertThat(above).isEqualTo(directory.toString()),
                        file -> assertThat(file).contains("basic."),
                        parent -> assertThat(parent).isEqualTo(packages.toString()));
    }
}
