package dev.grapevine.cli.verify;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.crypto.pem.PemText;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Optional;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;

/** The certificate in an identity file, read without asking any MSP. */
final class SubmittedCertificate {
    private SubmittedCertificate() {}

    /** @throws CommandFailure if the file holds no certificate */
    static X509Certificate read(Path file) {
        ByteString pem = Input.parse(file, SerializedIdentity.parser(), "msp.SerializedIdentity")
                .getIdBytes();
        try {
            return new PemText("its certificate", pem).certificates().get(0);
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(file.toString(), e);
        }
    }

    /** The last moment it is good for; empty if it cannot be read. */
    static Optional<Instant> expiry(Path file) {
        try {
            return Optional.of(read(file).getNotAfter().toInstant());
        } catch (CommandFailure unreadable) {
            return Optional.empty();
        }
    }
}
