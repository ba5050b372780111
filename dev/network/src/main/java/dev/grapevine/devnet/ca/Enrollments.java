package dev.grapevine.devnet.ca;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.base.json.GoJson;
import dev.grapevine.chaincode.launch.JsonText;
import dev.grapevine.crypto.generate.CertificateAuthority;
import dev.grapevine.crypto.generate.CertificateRequest;
import dev.grapevine.crypto.generate.Enrollment;
import dev.grapevine.crypto.pem.Pem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Serves {@code cainfo}, and issues the certificates for {@code enroll} and {@code reenroll}.
 *
 * @param name the CA's name
 */
record Enrollments(String name, CertificateAuthority issuer) {
    /** Clients choose the form of their tokens by the server's version. */
    private static final String VERSION = "v1.5.15";

    Map<String, Object> info() {
        return info(VERSION);
    }

    private Map<String, Object> info(String version) {
        return Map.of(
                "CAName",
                name,
                "CAChain",
                Authentication.encode(issuer.own().pem()),
                "IssuerPublicKey",
                "",
                "IssuerRevocationPublicKey",
                "",
                "Version",
                version);
    }

    Map<String, Object> issue(Registration caller, GoJson request) throws Refusal, IOException {
        CertificateRequest csr = parse(request.field("certificate_request").string());
        if (!csr.commonName().equals(caller.id())) {
            throw new Refusal(
                    403, Refusal.Code.WRONG_COMMON_NAME, "The CSR subject common name must equal the enrollment ID");
        }
        String profile = request.field("profile").string();
        boolean tls = profile.equals("tls");
        if (profile.equals("ca") || csr.isForCa()) {
            throw Refusal.unsupported("intermediate CAs");
        }
        if (!tls && !profile.isEmpty()) {
            throw new Refusal(500, Refusal.Code.UNKNOWN, "Invalid profile: '" + profile + "'");
        }
        Optional<String> excess = csr.excess();
        if (excess.isPresent()) {
            throw new Refusal(400, Refusal.Code.INVALID_CSR, "CSR input validation failed: " + excess.get());
        }
        Enrollment enrollment = new Enrollment(
                caller.id(), caller.type(), caller.affiliation(), attributes(caller, request.field("attr_reqs")));
        if (!csr.isSigned()) {
            throw new Refusal(500, Refusal.Code.UNKNOWN, "Certificate signing failure: the CSR's signature is invalid");
        }
        List<String> hosts = new ArrayList<>();
        for (GoJson host : request.field("hosts").elements()) {
            hosts.add(host.string());
        }
        // Fabric's Java samples sign with a certificate of the profile tls, so a separate TLS CA must not issue it.
        return Map.of("Cert", Authentication.encode(issuer.sign(csr, enrollment, hosts, tls)), "ServerInfo", info(""));
    }

    private static CertificateRequest parse(String text) throws Refusal {
        Pem block = Pem.first(ByteString.copyFromUtf8(text))
                .orElseThrow(() -> new Refusal(400, Refusal.Code.BAD_CSR, "CSR Decode failed"));
        try {
            return new CertificateRequest(block.content());
        } catch (IllegalArgumentException e) {
            throw new Refusal(500, Refusal.Code.UNKNOWN, Printable.reason(e));
        }
    }

    /** Requested attributes replace those that are marked with {@code ecert}. */
    private static ByteString attributes(Registration caller, GoJson requests) throws Refusal, IOException {
        Map<String, String> chosen = new HashMap<>();
        if (requests.kind() == GoJson.Kind.NULL) {
            caller.attributes().stream()
                    .filter(Attribute::ecert)
                    .forEach(attribute -> chosen.put(attribute.name(), attribute.value()));
            if (chosen.isEmpty()) {
                return ByteString.EMPTY;
            }
        }
        List<String> missing = new ArrayList<>();
        for (GoJson request : requests.elements()) {
            String wanted = request.field("name").string();
            caller.attribute(wanted).ifPresent(value -> chosen.put(wanted, value));
            if (!chosen.containsKey(wanted) && !request.field("optional").bool()) {
                missing.add(wanted);
            }
        }
        if (!missing.isEmpty()) {
            throw new Refusal(
                    500,
                    Refusal.Code.UNKNOWN,
                    "Failed to find requested attributes: The following required attributes are missing: ["
                            + String.join(" ", missing) + "]");
        }
        return ByteString.copyFrom(JsonText.of(Map.of("attrs", chosen)));
    }
}
