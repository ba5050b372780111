package dev.grapevine.peer.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.grapevine.node.config.Settings;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArchiveStoresTest {
    private static List<String> faults(Map<String, String> changes) {
        Map<String, String> variables = new HashMap<>(Map.of(
                "CORE_PEER_ADDRESS", "peer0:7051",
                "CORE_LEDGER_RETENTION_S3_BUCKET", "blocks",
                "CORE_LEDGER_RETENTION_S3_ENDPOINT", "https://s3.example.com:8333",
                "CORE_LEDGER_RETENTION_S3_CREDENTIALS", "environment"));
        changes.forEach((name, value) -> variables.put("CORE_LEDGER_RETENTION_" + name, value));
        Settings settings = new Settings(Map.of(), variables, Path.of("core.yaml"));
        ArchiveStores.check(settings);
        return settings.faults();
    }

    @Test
    void aBucketNeedsOnlyASourceOfCredentials() {
        assertThat(faults(Map.of("S3_ENDPOINT", ""))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "ARCHIVEDIR, /mnt/archive, a peer has only one archive",
        "S3_BUCKET, '', it must be set",
        "S3_BUCKET, s3://blocks/org1, it must be only the name of a bucket",
        "S3_BUCKT, others, was probably meant",
        "S3_CREDENTIALS, files, KeyFile",
        "S3_CREDENTIALS, default, it must be files",
        "S3_ENDPOINT, s3.example.com, it must be a URL",
        "S3_ENDPOINT, https://key:hush/hush@s3.example.com, without credentials",
        "S3_ENDPOINT, https://s3.example.com?token=hush, without credentials"
    })
    void wrongKeysAreRefusedWithoutShowingASecret(String variable, String value, String error) {
        assertThat(String.join("\n", faults(Map.of(variable, value))))
                .contains(error)
                .doesNotContain("hush");
    }

    @Test
    void aMissingModuleIsNamed() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ArchiveStores.s3(ClassLoader.getPlatformClassLoader()))
                .withMessageEndingWith("add the dependency dev.grapevine:grapevine-s3");
    }
}
