package dev.grapevine.chaincode.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.TestArchive;
import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.Test;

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
}
