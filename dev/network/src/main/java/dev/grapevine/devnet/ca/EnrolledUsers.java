package dev.grapevine.devnet.ca;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.files.DurableDirectories;
import dev.grapevine.base.files.DurableFile;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.crypto.generate.Enrollment;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.proto.Hex;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The users that applications have enrolled at an organisation's CA. Their private keys stay in the applications, so the workbench acts
 * through a stand-in: another key, whose certificate has the same subject, issuer and attributes. It is thread-safe.
 */
public record EnrolledUsers(Organisation organisation) {
    /** A file has its user's name in hexadecimal, because a name may have any character, and some file systems ignore case. */
    private static final Pattern CERTIFICATE = Pattern.compile("((?:[0-9a-f]{2})+)\\.pem");

    private static final int DIGEST_BYTES = 8;
    private static final Object WRITING = new Object();

    /** Stores the certificate in the CA's response to an enrolment. */
    void addEnrollment(Map<String, Object> response) throws IOException {
        add(ByteString.copyFrom(Base64.getDecoder().decode(String.valueOf(response.get("Cert")))));
    }

    /** Stores a certificate in PEM as its user's latest. */
    public void add(ByteString certificate) throws IOException {
        synchronized (WRITING) {
            DurableDirectories.create(directory());
            new DurableFile(file(Enrollment.idOf(parse(certificate)))).replace(certificate.toByteArray());
        }
    }

    public List<String> names() throws IOException {
        return FileLookup.names(directory()).stream()
                .map(CERTIFICATE::matcher)
                .filter(Matcher::matches)
                .map(name -> ByteString.fromHex(name.group(1)).toStringUtf8())
                .sorted()
                .toList();
    }

    /** Returns the stand-in for a user's latest certificate, and issues it at its first use. */
    public MemberFiles standIn(String name) throws IOException {
        synchronized (WRITING) {
            ByteString certificate = ByteString.copyFrom(Files.readAllBytes(file(name)));
            String digest = Hex.of(Sha256.of(certificate).substring(0, DIGEST_BYTES));
            Path complete = directory().resolve(digest);
            if (!Files.exists(complete)) {
                organisation.readAuthorities().writeLike(organisation.directory(), digest, parse(certificate));
                DurableDirectories.move(
                        organisation.directory().resolve("users").resolve(digest), complete);
            }
            return new MemberFiles(organisation.mspId(), complete);
        }
    }

    private static X509Certificate parse(ByteString pem) {
        return new PemText("an enrolled user's certificate", pem).certificates().get(0);
    }

    private Path file(String name) {
        return directory().resolve(Hex.of(ByteString.copyFromUtf8(name)) + ".pem");
    }

    private Path directory() {
        return organisation.directory().resolve("enrolled");
    }
}
