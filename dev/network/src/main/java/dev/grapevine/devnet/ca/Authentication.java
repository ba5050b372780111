package dev.grapevine.devnet.ca;

import com.google.common.base.Splitter;
import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.crypto.generate.Enrollment;
import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.crypto.sign.HashFamily;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.PayloadVerifier;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.SignatureException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the identity that has sent a request. */
record Authentication(Organisation organisation, Registry registry) {
    private static final String BASIC = "Basic ";

    /** Checks the name and the secret of an enrolment. A declared secret takes the place of the stored one. */
    Registration bySecret(CaRequest request, Map<String, String> declared) throws Refusal {
        String header = header(request);
        String pair = header.regionMatches(true, 0, BASIC, 0, BASIC.length())
                ? decode(header.substring(BASIC.length())).toStringUtf8()
                : "";
        int colon = pair.indexOf(':');
        if (colon < 0) {
            throw Refusal.unauthenticated("the authorization header has no name and secret");
        }
        String id = pair.substring(0, colon);
        String secret = pair.substring(colon + 1);
        String option = "--registrar " + id + "@" + organisation.name() + ":SECRET";
        Registration caller = registry.find(id)
                .orElseThrow(() -> Refusal.unauthenticated(
                        id + " is not registered; if it is the project's registrar, declare it with " + option));
        if (!(declared.containsKey(id) ? secret.equals(declared.get(id)) : caller.hasSecret(secret))) {
            throw Refusal.unauthenticated("the secret of " + id + " is wrong"
                    + (caller.attribute(Attribute.ROLES).isPresent() ? "; set another one with " + option : ""));
        }
        if (caller.maxEnrollments() != Registration.UNLIMITED && caller.enrollments() >= caller.maxEnrollments()) {
            throw Refusal.unauthenticated(
                    caller.id() + " has reached its max_enrollments of " + caller.maxEnrollments());
        }
        return caller;
    }

    /** Checks a token, which consists of a certificate and its signature over the request. */
    Registration byToken(CaRequest request) throws Refusal {
        List<String> token = Splitter.on('.').splitToList(header(request));
        if (token.size() != 2) {
            throw Refusal.unauthenticated("the token does not consist of a certificate and a signature");
        }
        X509Certificate certificate = trusted(decode(token.get(0)));
        // Clients from before Fabric 1.4 sign neither the method nor the URI.
        String older = encode(request.body()) + "." + token.get(0);
        String signed = request.method() + "." + encode(ByteString.copyFromUtf8(request.uri())) + "." + older;
        PayloadVerifier verifier =
                SignatureProvider.bouncyCastle().verifier(certificate.getPublicKey(), HashFamily.SHA2);
        ByteString signature = decode(token.get(1));
        if (Stream.of(signed, older).noneMatch(text -> verifier.verify(signature, ByteString.copyFromUtf8(text)))) {
            throw Refusal.unauthenticated(
                    "the token's signature does not match the request; sign with the private key that belongs to the certificate");
        }
        // The generated wallet has the organisation's administrator under the name of the CA's.
        return registered(
                certificate.equals(read(organisation.user(Organisation.ADMIN).certificate()))
                        ? Registration.bootstrap().id()
                        : Enrollment.idOf(certificate));
    }

    private X509Certificate trusted(ByteString pem) throws Refusal {
        X509Certificate ca = read(organisation.ca());
        try {
            X509Certificate certificate =
                    new PemText("the token", pem).certificates().get(0);
            certificate.checkValidity();
            certificate.verify(ca.getPublicKey());
            return certificate;
        } catch (SignatureException | InvalidKeyException e) {
            throw Refusal.unauthenticated(
                    "another CA has issued the caller's certificate; delete the wallet of an earlier network");
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw Refusal.unauthenticated("the caller's certificate is invalid: " + Printable.reason(e));
        }
    }

    private static X509Certificate read(Path file) {
        return PemText.read(file).certificates().get(0);
    }

    private Registration registered(String id) throws Refusal {
        return registry.find(id).orElseThrow(() -> Refusal.unauthenticated(id + " is not registered"));
    }

    private static String header(CaRequest request) throws Refusal {
        if (request.authorization().isEmpty()) {
            throw new Refusal(401, Refusal.Code.NO_AUTHORIZATION_HEADER, "No authorization header");
        }
        return request.authorization();
    }

    static String encode(ByteString bytes) {
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    private static ByteString decode(String base64) throws Refusal {
        try {
            return ByteString.copyFrom(Base64.getDecoder().decode(base64));
        } catch (IllegalArgumentException e) {
            throw Refusal.unauthenticated("the authorization header is not in Base64");
        }
    }
}
