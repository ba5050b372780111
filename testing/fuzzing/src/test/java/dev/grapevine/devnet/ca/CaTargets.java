package dev.grapevine.devnet.ca;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.protobuf.ByteString;
import dev.grapevine.crypto.generate.CertificateAuthority;
import dev.grapevine.crypto.generate.CertificateRequest;
import dev.grapevine.crypto.generate.Enrollment;
import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.crypto.sign.HashFamily;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.devnet.layout.CaFiles;
import dev.grapevine.devnet.layout.Credentials;
import dev.grapevine.devnet.layout.DataDirectory;
import dev.grapevine.devnet.layout.Exposure;
import dev.grapevine.devnet.layout.Layout;
import dev.grapevine.devnet.layout.Topology;
import dev.grapevine.fuzzing.Target;
import dev.grapevine.node.operations.Reply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;

/** The requests to a development CA, which listens at no port here. */
public final class CaTargets {
    private static final String REQUESTS = """
    GET /cainfo?ca=ca-org1
    POST /api/v1/enroll {"certificate_request":"CSR","profile":"tls","hosts":["a","10.0.0.1"],"attr_reqs":[{"name":"a","optional":true}]}
    POST /reenroll {"certificate_request":"CSR"}
    POST /register {"id":"u","type":"client","secret":"s","max_enrollments":2,"affiliation":"org1","attrs":[{"name":"a","value":"b","ecert":true}]}
    POST /identities {"id":"v","attrs":[{"name":"hf.Registrar.Roles","value":"client,peer"},{"name":"hf.Revoker","value":"true"}]}
    PUT /identities/admin {"type":"admin","affiliation":"org2","attrs":[{"name":"hf.Registrar.Attributes","value":"a.*"}]}
    DELETE /identities/admin?force=true
    POST /affiliations?force=true {"name":"org3.a.b"}
    POST /affiliations?force=true {"name":"DEEP"}
    PUT /affiliations/org1?force=true {"name":"org4"}
    DELETE /affiliations/org2?force=true""";

    private final Layout layout = Layout.of(
            Topology.of(List.of("Org1"), Map.of(), List.of()),
            Target.directory(),
            7050,
            Exposure.LOOPBACK,
            Optional.empty());
    private final Organisation organisation = layout.organisation("Org1");
    private final DataDirectory data = DataDirectory.open(layout.root());
    private final CertificateAuthority issuer;
    private final KeyPair key;
    private final ByteString csr;
    private final String certificate;

    public CaTargets() throws IOException, GeneralSecurityException, OperatorCreationException {
        new Credentials(layout, data).complete();
        issuer = organisation.readAuthorities().authority();
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        key = generator.generateKeyPair();
        ExtensionsGenerator extensions = new ExtensionsGenerator();
        extensions.addExtension(
                Extension.subjectAlternativeName,
                false,
                new GeneralNames(new GeneralName(GeneralName.dNSName, "laptop")));
        csr = ByteString.copyFrom(
                new JcaPKCS10CertificationRequestBuilder(new X500Name("C=US,O=Org1,OU=a,CN=admin"), key.getPublic())
                        .addAttribute(PKCSObjectIdentifiers.pkcs_9_at_extensionRequest, extensions.generate())
                        .build(new JcaContentSignerBuilder("SHA256withECDSA").build(key.getPrivate()))
                        .getEncoded());
        certificate = Authentication.encode(issue(new CertificateRequest(csr)));
    }

    private ByteString issue(CertificateRequest request) {
        return issuer.sign(request, new Enrollment("admin", "client", "", ByteString.EMPTY), List.of(), false);
    }

    /** The input is a CSR in DER. It gets a certificate whatever its signature, since a client can sign anything. */
    public Target csr() {
        ByteString deep = ByteString.fromHex("3080".repeat(20_000));
        return new Target(List.of(csr, deep), input -> {
            try {
                CertificateRequest request = new CertificateRequest(input);
                var unused = List.of(request.commonName(), request.excess(), request.isSigned(), issue(request));
            } catch (IllegalArgumentException refused) {
                // The service sends this message to the client.
            }
        });
    }

    /** The input has the method, the URI and the body of an administrator's request. It is also sent as an authorization header. */
    public Target request() throws IOException {
        CaService service = new CaService(new CaFiles(layout, organisation), List.of(), data, line -> {});
        String pem = Pem.encode("CERTIFICATE REQUEST", csr).toStringUtf8().replace("\n", "\\n");
        String token = token(ByteString.EMPTY);
        String secret = "Basic " + Authentication.encode(ByteString.copyFromUtf8("admin:adminpw"));
        List<ByteString> seeds = Stream.concat(
                        REQUESTS.replace("DEEP", "a" + ".a".repeat(2000))
                                .replace("CSR", pem)
                                .lines(),
                        Stream.of(token, secret))
                .map(ByteString::copyFromUtf8)
                .toList();
        return new Target(seeds, input -> {
            Files.deleteIfExists(data.state().resolve("registrations/org1.json"));
            Files.deleteIfExists(organisation.directory().resolve("registrations.json"));
            String text = input.toString(StandardCharsets.ISO_8859_1);
            List<String> words = Splitter.on(' ').limit(3).splitToList(text + "  ");
            ByteString body = ByteString.copyFrom(words.get(2).strip(), StandardCharsets.ISO_8859_1);
            service.answer(new CaRequest("POST", "/enroll", text, ByteString.EMPTY));
            service.answer(new CaRequest("GET", "/identities", text, ByteString.EMPTY));
            Reply reply = service.answer(new CaRequest(
                    words.get(0), words.get(1), words.get(1).endsWith("/enroll") ? secret : token(body), body));
            if (reply.status() < 300) {
                assertThat(service.answer(new CaRequest("GET", "/affiliations", token, ByteString.EMPTY))
                                .status())
                        .as("the status after an accepted change")
                        .isLessThan(500);
            }
        });
    }

    private String token(ByteString body) {
        return certificate + "."
                + Authentication.encode(SignatureProvider.bouncyCastle()
                        .signer(key.getPrivate(), HashFamily.SHA2)
                        .sign(ByteString.copyFromUtf8(Authentication.encode(body) + "." + certificate)));
    }
}
