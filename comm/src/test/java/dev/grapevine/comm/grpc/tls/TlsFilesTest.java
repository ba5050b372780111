package dev.grapevine.comm.grpc.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Certificates and keys as tools write them and people edit them; Go loads those of the first test, and not the others. */
class TlsFilesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "cert-and-key-in-one-file",
                "chain",
                "chain-with-root",
                "comments-and-blank-lines",
                "crlf",
                "ecparams-before-key",
                "ed25519",
                "no-final-newline",
                "plain",
                "rsa-pkcs1",
                "rsa-pkcs8",
                "same-cert-twice",
                "secp384r1",
                "secp521r1",
                "text-before-cert"
            })
    void loadsWhatGoLoads(String name) {
        assertThat(load(name).chain()).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "bom                 | crt begins with a byte order mark; save it as plain text without one",
                "brainpoolP256r1     | crt has a type that TLS peers refuse; use ECDSA on P-256",
                "cat-without-newline | crt has text before -----BEGIN in line 13; the marker must start" + " the line",
                "chain-wrong-order   | crt has its certificates in the wrong order: the one that matches"
                        + " the key, CN=ec",
                "der                 | crt is in DER, not in PEM; convert it with: openssl x509",
                "empty               | crt is empty",
                "encrypted-pkcs8     | key holds an encrypted private key; decrypt it with: openssl pkey",
                "encrypted-sec1      | key holds an encrypted private key; decrypt it with: openssl pkey",
                "indented-lines      | crt has text before -----BEGIN in line 1; the marker must start" + " the line",
                "rsa-pss             | key holds a private key that is damaged or of an unsupported"
                        + " type; use ECDSA",
                "secp256k1           | crt has a type that TLS peers refuse; use ECDSA on P-256",
                "trusted-certificate | crt holds a TRUSTED CERTIFICATE, which only OpenSSL reads; convert it with:"
                        + " openssl"
            })
    void saysOfOthersWhatIsWrongAndWhatWouldBeRight(String name, String complaint) {
        assertThatThrownBy(() -> load(name))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(name + "/" + complaint);
    }

    private static TlsCredentials load(String name) {
        return TlsCredentials.ofFiles(file(name + "/crt"), file(name + "/key"));
    }

    private static Path file(String name) {
        URL resource = Objects.requireNonNull(TlsFilesTest.class.getResource("/tls-files/" + name));
        try {
            return Path.of(resource.toURI());
        } catch (URISyntaxException e) {
            throw new AssertionError(e);
        }
    }
}
