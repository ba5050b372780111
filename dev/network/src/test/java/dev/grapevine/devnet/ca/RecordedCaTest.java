package dev.grapevine.devnet.ca;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.json.GoJson;
import dev.grapevine.crypto.generate.CertificateAuthority;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.node.server.Ports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x500.X500Name;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Repeats a conversation with Fabric CA, and expects the recorded responses. To record it again, start a new {@code fabric-ca-server} as
 * the head of the recording says, and set {@code fabric.ca} to its home directory.
 */
@Tag("full")
class RecordedCaTest {
    private static final String RECORDING = "fabric-ca.txt";
    private static final String RESPONSE = "  ";

    /** These errors continue with the text of one of Go's libraries. */
    private static final Pattern LIBRARY_TEXT = Pattern.compile(
            "^(Invalid request body|Certificate signing failure|Failed to correctly parse|Failed to get boolean).*",
            Pattern.DOTALL);

    @Test
    void theResponsesAreThoseOfFabricCa(@TempDir Path root) throws Exception {
        String home = System.getProperty("fabric.ca");
        List<String> recorded = Resources.readLines(Resources.getResource(RECORDING), StandardCharsets.UTF_8);
        if (home != null) {
            recorded = converse(new CaClient("https://localhost:7054", Path.of(home, "ca-cert.pem")), recorded);
            Files.write(Path.of("src/test/resources", RECORDING), recorded);
        }
        try (RunningCa ca = new RunningCa(root, Ports.free())) {
            assertThat(converse(ca.newClient(), recorded)).containsExactlyElementsOf(recorded);
        }
    }

    private static List<String> converse(CaClient client, List<String> script) throws Exception {
        List<String> lines = new ArrayList<>();
        for (String line : script) {
            if (!line.startsWith(RESPONSE)) {
                lines.add(line);
                if (!line.isEmpty() && !line.startsWith("#")) {
                    String response = describe(client.send(line));
                    // After the first POST to a list, Fabric CA answers a GET of that list with 201 too.
                    lines.add(RESPONSE + (line.contains(" GET ") ? response.replaceFirst("^201", "200") : response));
                }
            }
        }
        return lines;
    }

    private static String describe(CaClient.Response response) throws IOException {
        GoJson json = response.json();
        if (json.field("success").bool()) {
            return response.status() + " " + describe("", json.field("result"));
        }
        String message = json.field("errors").elements().get(0).field("message").string();
        return response.status() + " error " + response.code() + ": "
                + LIBRARY_TEXT.matcher(message).replaceAll("$1");
    }

    /** Leaves out what differs between two servers, and the order of lists, which Go takes from maps. */
    private static String describe(String key, GoJson value) throws IOException {
        List<String> parts = new ArrayList<>();
        if (value.kind() == GoJson.Kind.OBJECT) {
            for (Map.Entry<String, GoJson> member : new TreeMap<>(value.members()).entrySet()) {
                parts.add(member.getKey() + "=" + describe(member.getKey(), member.getValue()));
            }
            return "{" + String.join(" ", parts) + "}";
        }
        if (value.kind() == GoJson.Kind.ARRAY) {
            for (GoJson element : value.elements()) {
                parts.add(describe("", element));
            }
            return parts.stream().sorted().toList().toString();
        }
        return switch (key) {
            case "Cert" -> describe(certificate(value));
            case "CAChain" -> certificate(value).getBasicConstraints() >= 0 ? "CA" : "leaf";
            case "IssuerPublicKey", "IssuerRevocationPublicKey" -> "*";
            case "secret" -> value.string().replaceAll("^[A-Za-z]{12}$", "random");
            default -> String.valueOf(value.any());
        };
    }

    private static X509Certificate certificate(GoJson base64) throws IOException {
        return new PemText("the response", CaClient.decode(base64.string()))
                .certificates()
                .get(0);
    }

    private static String describe(X509Certificate certificate) throws IOException {
        byte[] subject = certificate.getSubjectX500Principal().getEncoded();
        List<String> parts = new ArrayList<>(List.of(
                X500Name.getInstance(subject).toString(),
                "DER:"
                        + HexFormat.of()
                                .formatHex(
                                        Sha256.of(ByteString.copyFrom(subject)).toByteArray(), 0, 4),
                "critical:" + new TreeSet<>(certificate.getCriticalExtensionOIDs())));
        Set<String> extensions = new TreeSet<>(certificate.getNonCriticalExtensionOIDs());
        extensions.addAll(certificate.getCriticalExtensionOIDs());
        for (String oid : extensions) {
            byte[] value = ASN1OctetString.getInstance(certificate.getExtensionValue(oid))
                    .getOctets();
            parts.add(
                    switch (oid) {
                        case CertificateAuthority.ATTRIBUTES -> new String(value, StandardCharsets.UTF_8);
                        case "2.5.29.14", "2.5.29.35" -> oid;
                        default -> oid + ":" + HexFormat.of().formatHex(value);
                    });
        }
        return "<" + String.join(" ", parts) + ">";
    }
}
