package dev.grapevine.cli.client;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.crypto.pem.PemFault;
import dev.grapevine.crypto.pem.PemKey;
import dev.grapevine.crypto.pem.PemPath;
import dev.grapevine.crypto.pem.PemText;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.PublicKey;
import java.util.List;
import java.util.function.Supplier;

/** A {@link PemPath} that a command reads, so each error is a {@link CommandFailure}. */
public record PemFiles(Path path) {
    public List<Path> list() {
        return reading(new PemPath(path)::list);
    }

    /** Returns all blocks as one text. */
    public ByteString joined() {
        return reading(new PemPath(path)::joined).text();
    }

    /** Finds the private key of a certificate. Fabric CA leaves the keys of earlier enrollments in a keystore. */
    public ByteString keyOf(ByteString certificate) {
        PublicKey wanted = new PemText("the certificate for " + path, certificate)
                .certificates()
                .get(0)
                .getPublicKey();
        PemText keys = reading(new PemPath(path)::joined);
        Pem key = keys.keyOf(wanted).map(PemKey::block).orElseThrow(() -> lacksKey(keys));
        return Pem.encode(key.type(), key.content());
    }

    private CommandFailure lacksKey(PemText keys) {
        String lack = path + " does not have the key of its certificate";
        return new CommandFailure(
                keys.text().isEmpty() || !keys.privateKeys().isEmpty()
                        ? lack
                        : lack + ": it " + new PemFault(keys.text()).noPrivateKey());
    }

    static <T> T reading(Supplier<T> read) {
        try {
            return read.get();
        } catch (UncheckedIOException | IllegalArgumentException e) {
            throw new CommandFailure(String.valueOf(e.getMessage()));
        }
    }
}
