package dev.grapevine.chaincode.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.TestArchive;
import dev.grapevine.chaincode.connection.ServiceAddress;
import dev.grapevine.chaincode.connection.TemplateValues;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.ledger.simulator.EndorsementException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ChaincodePackageTest {
    private final ByteArrayOutputStream tar = new ByteArrayOutputStream();

    private ChaincodePackageTest with(String name, char type, String content) {
        byte[] header = new byte[512];
        put(header, 0, name);
        put(header, 124, String.format("%011o", content.length()));
        header[156] = (byte) type;
        tar.writeBytes(header);
        tar.writeBytes(content.getBytes(StandardCharsets.UTF_8));
        tar.writeBytes(new byte[(512 - content.length() % 512) % 512]);
        return this;
    }

    private static void put(byte[] header, int start, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        System.arraycopy(bytes, 0, header, start, bytes.length);
    }

    private ByteString packed() throws IOException {
        tar.writeBytes(new byte[1024]);
        ByteString.Output packed = ByteString.newOutput();
        try (GZIPOutputStream gzip = new GZIPOutputStream(packed)) {
            tar.writeTo(gzip);
        }
        return packed.toByteString();
    }

    private static void refused(ByteString file, String why) {
        assertThatThrownBy(() -> ChaincodePackage.read(file))
                .isInstanceOf(EndorsementException.class)
                .hasMessageStartingWith("could not parse as a chaincode install package: ")
                .hasMessageContaining(why);
    }

    @Test
    void metadataThatGoRefusesIsRefusedUnlessAnEarlierReleaseHasInstalledIt() throws IOException {
        refused(packageWith("{\"type\": \"ccaas\", \"label\": \"basic\", \"path\": [1]}"), "path");
        refused(packageWith("{\"type\": \"ccaas\", \"label\": 1}"), "label");
        ByteString lax = packageWith("{\"type\": \"ccaas\", \"label\": \"basic\"} and more");
        refused(lax, "metadata.json");

        assertThat(ChaincodePackage.installed(PackageId.of("basic", lax), Archive.Packed.of(lax))
                        .type())
                .isEqualTo(ChaincodePackage.SERVICE);
    }

    /** A Go peer does not sync its packages, so a power cut can leave any beginning of one. */
    @Test
    void anInstalledPackageThatIsEmptyOrTruncatedIsReportedWithItsRemedy() throws IOException {
        ByteString whole = packageWith("{\"type\": \"ccaas\", \"label\": \"basic\"}");
        PackageId id = PackageId.of("basic", whole);

        for (int size : new int[] {0, 5, whole.size() / 2}) {
            assertThatThrownBy(() -> ChaincodePackage.installed(id, Archive.Packed.of(whole.substring(0, size))))
                    .hasMessageContaining("is damaged: it has " + size + " bytes")
                    .hasMessageContaining("Replace the file");
        }
    }

    private ByteString packageWith(String metadata) throws IOException {
        tar.reset();
        return with("metadata.json", '0', metadata)
                .with("code.tar.gz", '0', "code")
                .packed();
    }

    @Test
    void itsIndexesAreInMetaInfOrWhereTheSampleBuilderOfItsTypeLooks() throws IOException {
        TestArchive code = new TestArchive()
                .file("META-INF/statedb/couchdb/indexes/owner.json", "{}")
                .file("META-INF/MANIFEST.MF", "")
                .file("metadata/statedb/couchdb/indexes/size.json", "{}");

        assertThat(code.asPackage("ccaas", "a").databaseFiles()).containsOnlyKeys("statedb/couchdb/indexes/owner.json");
        assertThat(code.asPackage("external", "a").databaseFiles())
                .containsOnlyKeys("statedb/couchdb/indexes/owner.json", "statedb/couchdb/indexes/size.json");
    }

    @Test
    void hasItsLabelAndTheHashOfItsFileInItsId() throws IOException {
        ByteString file = with(
                        "metadata.json", '0', "{\"type\": \"CCAAS\", \"label\": \"basic_1.0\", \"more\": {\"a\": [1]}}")
                .with("code.tar.gz", '0', "code")
                .packed();

        ChaincodePackage read = ChaincodePackage.read(file);

        assertThat(read.id().text()).matches("basic_1\\.0:[0-9a-f]{64}");
        assertThat(read.id().label()).isEqualTo("basic_1.0");
        assertThat(read.type()).isEqualTo(ChaincodePackage.SERVICE);
        assertThat(read.code().toStringUtf8()).isEqualTo("code");
    }

    @Test
    @Tag("chaincode-packages")
    void needsMetadataAndCode() throws IOException {
        refused(with("code.tar.gz", '0', "code").packed(), "metadata.json");
    }

    @Test
    @Tag("chaincode-packages")
    void needsALabelThatCanBeAFileName() throws IOException {
        refused(
                with("metadata.json", '0', "{\"type\": \"ccaas\", \"label\": \"-x\"}")
                        .with("code.tar.gz", '0', "code")
                        .packed(),
                "invalid label '-x'");
    }

    @Test
    @Tag("chaincode-packages")
    void holdsNoLinks() throws IOException {
        refused(with("metadata.json", '2', "").packed(), "not a regular file");
    }

    @Test
    @Tag("chaincode-packages")
    void isRefusedWhenItUnpacksToMoreThanAnyPackage() throws IOException {
        byte[] header = new byte[512];
        put(header, 0, "code.tar.gz");
        put(header, 124, String.format("%011o", 1L << 32));
        header[156] = '0';
        tar.writeBytes(header);

        refused(packed(), "exceeds the package limit");
    }

    @Test
    void isRefusedWhenLittleUnpacksToMuch() throws IOException {
        refused(with("code.tar.gz", '0', "\0".repeat(8 << 20)).packed(), "exceeds the package limit");
    }

    @Test
    void isRefusedWhenAFileHasANegativeSize() throws IOException {
        byte[] header = new byte[512];
        put(header, 0, "code.tar.gz");
        put(header, 124, "-1");
        tar.writeBytes(header);

        refused(packed(), "not a tar archive");
    }

    private ChaincodePackage service(String name, String json) throws IOException {
        tar.reset();
        ByteString code = with(name, '0', json).packed();
        return new ChaincodePackage(
                new PackageId("label:00"),
                ChaincodePackage.SERVICE,
                ByteString.EMPTY,
                Archive.Packed.of(code),
                Archive.Packed.of(code));
    }

    private ServiceAddress address(String name, String json) throws IOException {
        return ServiceAddress.of(service(name, json), TemplateValues.ofStrings(Map.of("peername", "peer0")));
    }

    @Test
    @Tag("chaincode-packages")
    void itsAddressMayBeATemplateAndNeedsNoTimeout() throws IOException {
        ServiceAddress address = address("./connection.json", "{\"address\": \"{{.peername}}-basic:9999\"}");

        assertThat(address.address()).hasToString("peer0-basic:9999");
        assertThat(address.dialTimeout()).hasSeconds(3);
        assertThat(address.tls()).isEmpty();
        assertThat(address("connection.json", "{\"address\": \"a:1\", \"dial_timeout\": \"1m30s\"}")
                        .dialTimeout())
                .hasSeconds(90);
    }

    @Test
    void aQuotedBooleanIsRefusedAtInstallationButWorksInAnInstalledPackage() throws IOException {
        String json = "{\"address\": \"a:1\", \"tls_required\": \"true\", \"root_cert\": \"PEM\"}";

        assertThatThrownBy(() -> ServiceAddress.check(service("connection.json", json), TemplateValues.NONE))
                .hasMessageContaining("must be true or false");
        assertThat(address("connection.json", json).tls()).isPresent();
    }

    @Test
    void theNamesOfItsFieldsHaveAnyCase() throws IOException {
        ByteString file = with("metadata.json", '0', "{\"Type\": \"ccaas\", \"Label\": \"basic\"}")
                .with("code.tar.gz", '0', "code")
                .packed();

        assertThat(ChaincodePackage.read(file).label()).isEqualTo("basic");
        assertThat(address("connection.json", "{\"Address\": \"a:1\", \"TLS_required\": true, \"Root_Cert\": \"PEM\"}")
                        .tls())
                .isPresent();
    }

    @Test
    void isNoArbitraryFile() {
        refused(ByteString.copyFromUtf8("hello"), "");
    }
}
