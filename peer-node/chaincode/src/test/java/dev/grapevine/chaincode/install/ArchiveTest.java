package dev.grapevine.chaincode.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.TestArchive;
import dev.grapevine.chaincode.definition.PackageId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ArchiveTest {
    @Test
    void filesBelowADirectoryAreFoundUnderTheirWholeNamesHoweverLong() throws IOException {
        String index = "statedb/couchdb/collections/" + "ü".repeat(120) + "/indexes/owner.json";
        ByteString code = new TestArchive()
                .file("./META-INF/statedb/", "")
                .file("./META-INF/" + index, "{}")
                .file("src/META-INF/other.json", "[]")
                .packed();

        assertThat(Archive.below(Archive.Packed.of(code), "META-INF/"))
                .hasSize(1)
                .containsEntry(index, ByteString.copyFromUtf8("{}"));
    }

    @Test
    void codeMayHaveMoreEntriesThanThePackageAroundIt() throws IOException {
        TestArchive vendored = new TestArchive();
        for (int number = 0; number <= 10_000; number++) {
            vendored.file("src/vendor/" + number, "");
        }
        ByteString archive = vendored.file("connection.json", "{}").packed();

        assertThat(Archive.find(archive, "connection.json")).isPresent();
        assertThatIOException()
                .isThrownBy(() -> Archive.ofPackage(Archive.Packed.of(archive), Set.of()))
                .withMessageContaining("10000 entries");
    }

    @Test
    void anExtendedHeaderThatWouldFillTheHeapIsRefusedWhileItIsRead() {
        ByteString code = new TestArchive().comment("x".repeat(1 << 20)).packed();

        assertThatIOException()
                .isThrownBy(() -> Archive.find(code, "connection.json"))
                .withMessageContaining("the headers of an entry exceed 128 KiB");
    }

    @ParameterizedTest
    @ValueSource(strings = {"metadata.json", "code.tar.gz"})
    void aPackageThatRepeatsAPartCannotBeInstalledButStaysReadable(String name) throws IOException {
        String metadata = "{\"type\": \"ccaas\", \"label\": \"shop\"}";
        Archive.Packed file = Archive.Packed.of(new TestArchive()
                .file("metadata.json", metadata)
                .file("code.tar.gz", "")
                .file(name, metadata)
                .packed());

        assertThatThrownBy(() -> ChaincodePackage.read(file)).hasMessageContaining(name + " more than once");
        assertThat(ChaincodePackage.installed(PackageId.ofHash("shop", file.sha256()), file)
                        .type())
                .isEqualTo("ccaas");
    }

    @Test
    void theDirectoriesThatNamesImplyCountOnceEach(@TempDir Path roomy, @TempDir Path tight) throws IOException {
        Archive.Packed code = Archive.Packed.of(new TestArchive()
                .file("a/b/c/one", "")
                .file("a/b/", "")
                .file("a/b/d/e/two", "")
                .packed());

        Archive.unpack(code, roomy, 7);

        assertThat(roomy.resolve("a/b/d/e/two")).exists();
        assertThatIOException()
                .isThrownBy(() -> Archive.unpack(code, tight, 6))
                .withMessageContaining("6 files and directories");
        assertThat(tight.resolve("a/b/d")).doesNotExist();
    }
}
