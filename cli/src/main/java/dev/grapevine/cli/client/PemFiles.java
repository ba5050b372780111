package dev.grapevine.cli.client;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.CommandFailure;
import dev.grapevine.cli.Input;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.crypto.pem.PemKey;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.proto.Printable;
import dev.grapevine.proto.files.FileLookup;
import java.io.IOException;
import java.nio.file.Path;
import java.security.PublicKey;
import java.util.ArrayList;
import java.util.List;

/** A PEM file, or the PEM files of a directory. */
public record PemFiles(Path path) {
    public List<Path> list() {
        try {
            List<Path> files = new ArrayList<>();
            for (Path file : FileLookup.isDirectory(path) ? FileLookup.entries(path) : List.of(path)) {
                if (!FileLookup.isBrokenLink(file)
                        && FileLookup.isRegularFile(file)
                        && Pem.first(Input.read(file)).isPresent()) {
                    files.add(file);
                }
            }
            return files;
        } catch (IOException e) {
            throw new CommandFailure(Printable.reason(e));
        }
    }

    /** Returns all blocks as one text. */
    public ByteString joined() {
        return ByteString.copyFrom(list().stream()
                .flatMap(file -> Pem.all(Input.read(file)).stream())
                .map(block -> Pem.encode(block.type(), block.content()))
                .toList());
    }

    /** Finds the private key of a certificate. Fabric CA leaves the keys of earlier enrollments in a keystore. */
    public ByteString keyOf(ByteString certificate) {
        PublicKey wanted = new PemText("the certificate for " + path, certificate)
                .certificates()
                .get(0)
                .getPublicKey();
        return Pem.all(joined()).stream()
                .filter(block -> PemKey.of(block)
                        .filter(found -> found.belongsTo(wanted))
                        .isPresent())
                .findFirst()
                .map(key -> Pem.encode(key.type(), key.content()))
                .orElseThrow(() -> new CommandFailure(path + " does not have the key of its certificate"));
    }
}
