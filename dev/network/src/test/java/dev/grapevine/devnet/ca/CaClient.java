package dev.grapevine.devnet.ca;

import com.google.common.base.Splitter;
import com.google.protobuf.ByteString;
import dev.grapevine.base.json.GoJson;
import dev.grapevine.comm.grpc.tls.TlsTrust;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.crypto.sign.HashFamily;
import dev.grapevine.crypto.sign.SignatureProvider;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;

/** A client of Fabric CA's protocol, with a wallet. All identities share one key. */
final class CaClient {
    /** A response's status and body. */
    record Response(int status, GoJson json) {
        int code() throws IOException {
            return json.field("errors").elements().get(0).field("code").int32(0);
        }
    }

    private final KeyPair key;
    private final Map<String, ByteString> wallet = new HashMap<>();
    private final String url;
    private final HttpClient http;

    CaClient(String url, Path root) throws GeneralSecurityException {
        this.url = url;
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        key = generator.generateKeyPair();
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, new TrustManager[] {TlsTrust.manager(PemText.read(root).certificates())}, null);
        http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(tls)
                .build();
    }

    /**
     * Sends a request, and stores any certificate that it gets.
     *
     * @param line the caller, the method, the path and any body. The caller is {@code -} for none, {@code name:secret}, a name in the
     *     wallet, {@code !name} for a token over another request, {@code ?name} for a self-signed certificate, or {@code =header}. In the
     *     body, {@code CSR(subject)} stands for a CSR, and {@code FORGED(subject)} for one with a wrong signature
     */
    Response send(String line) throws Exception {
        List<String> words = Splitter.on(' ').limit(4).splitToList(line);
        String caller = words.get(0);
        String uri = words.get(2).startsWith("/") ? words.get(2) : "/api/v1/" + words.get(2);
        String body = words.size() < 4 ? "" : words.get(3);
        Matcher csr = Pattern.compile("(CSR|FORGED)\\((.*?)\\)").matcher(body);
        if (csr.find()) {
            body = body.replace(
                    csr.group(),
                    "\"certificate_request\":\""
                            + csr(csr.group(2), csr.group(1).equals("FORGED")) + "\"");
        }
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + uri))
                .method(words.get(1), HttpRequest.BodyPublishers.ofString(body));
        if (!caller.equals("-")) {
            request.header(
                    "Authorization", authorization(caller, words.get(1) + "." + encode(uri) + "." + encode(body)));
        }
        HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        GoJson json = GoJson.parse("the response", ByteString.copyFromUtf8(response.body()));
        if (json.field("success").bool() && uri.endsWith("enroll")) {
            wallet.put(
                    Splitter.on(':').splitToList(caller).get(0),
                    decode(json.field("result").field("Cert").string()));
        }
        return new Response(response.statusCode(), json);
    }

    private String authorization(String caller, String request) throws Exception {
        if (caller.startsWith("=")) {
            return caller.substring(1);
        }
        if (caller.contains(":")) {
            return "Basic " + encode(caller);
        }
        ByteString pem =
                caller.startsWith("?") ? selfSigned(caller.substring(1)) : certificate(caller.replace("!", ""));
        String certificate = encode(pem.toStringUtf8());
        String signed = (caller.startsWith("!") ? "other" : "") + request + "." + certificate;
        return certificate + "."
                + Authentication.encode(SignatureProvider.bouncyCastle()
                        .signer(key.getPrivate(), HashFamily.SHA2)
                        .sign(ByteString.copyFromUtf8(signed)));
    }

    ByteString certificate(String name) {
        return Objects.requireNonNull(wallet.get(name), name + " has not enrolled");
    }

    private ByteString selfSigned(String name) throws Exception {
        X500Name subject = new X500Name("CN=" + name);
        Validity validity = Validity.startingNow(Instant.now());
        X509v3CertificateBuilder certificate = new X509v3CertificateBuilder(
                subject,
                BigInteger.ONE,
                Date.from(validity.notBefore()),
                Date.from(validity.notAfter()),
                subject,
                SubjectPublicKeyInfo.getInstance(key.getPublic().getEncoded()));
        return Pem.encode(
                "CERTIFICATE", ByteString.copyFrom(certificate.build(signer()).getEncoded()));
    }

    private String csr(String subject, boolean forged) throws Exception {
        ExtensionsGenerator extensions = new ExtensionsGenerator();
        extensions.addExtension(
                Extension.subjectAlternativeName,
                false,
                new GeneralNames(new GeneralName(GeneralName.dNSName, "laptop")));
        byte[] der = new JcaPKCS10CertificationRequestBuilder(new X500Name(subject), key.getPublic())
                .addAttribute(PKCSObjectIdentifiers.pkcs_9_at_extensionRequest, extensions.generate())
                .build(signer())
                .getEncoded();
        if (forged) {
            der[der.length - 1] ^= 1;
        }
        return Pem.encode("CERTIFICATE REQUEST", ByteString.copyFrom(der))
                .toStringUtf8()
                .replace("\n", "\\n");
    }

    private ContentSigner signer() throws OperatorCreationException {
        return new JcaContentSignerBuilder("SHA256withECDSA").build(key.getPrivate());
    }

    private static String encode(String text) {
        return Authentication.encode(ByteString.copyFromUtf8(text));
    }

    static ByteString decode(String base64) {
        return ByteString.copyFrom(Base64.getDecoder().decode(base64));
    }
}
