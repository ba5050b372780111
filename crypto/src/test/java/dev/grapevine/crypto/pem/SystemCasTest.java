package dev.grapevine.crypto.pem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.generate.ChainShape;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemCasTest {
    private final X509Certificate bundled = ca();
    private final X509Certificate first = ca();
    private final X509Certificate second = ca();

    @TempDir
    Path folder;

    @Test
    void addsTheFilesOfEachNamedDirectoryOnce() throws Exception {
        Path bundle = write("bundle.pem", pem(bundled));
        Files.createSymbolicLink(write("one/ca.pem", pem(first)).resolveSibling("0123abcd.0"), Path.of("ca.pem"));
        Files.createSymbolicLink(folder.resolve("one/dangling"), Path.of("absent"));
        write("one/README", ByteString.copyFromUtf8("no certificate"));
        write("one/deeper/ca.pem", pem(ca()));
        write("two/both.crt", pem(bundled).concat(pem(second)));
        String directories = folder + "/one:" + folder + "/absent::" + folder + "/two";

        assertThat(SystemCas.of(Map.of("SSL_CERT_FILE", bundle.toString(), "SSL_CERT_DIR", directories), "a key"))
                .containsExactly(bundled, first, second);
    }

    @Test
    void aNamedFileAloneReplacesTheSystemsCas() throws Exception {
        Path bundle = write("bundle.pem", pem(bundled));

        assertThat(SystemCas.of(Map.of("SSL_CERT_FILE", bundle.toString()), "a key"))
                .containsExactly(bundled);
        assertThatThrownBy(() -> SystemCas.of(Map.of("SSL_CERT_FILE", bundle + ".absent"), "a key"))
                .hasMessageContaining("cannot read");
    }

    private static X509Certificate ca() {
        return ChainShape.named("ordinary").sample().trusted().get(0);
    }

    private static ByteString pem(X509Certificate certificate) throws Exception {
        return Pem.encode("CERTIFICATE", ByteString.copyFrom(certificate.getEncoded()));
    }

    private Path write(String name, ByteString content) throws Exception {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.write(file, content.toByteArray());
    }
}
