package dev.grapevine.ledger.backup;

import dev.grapevine.base.Sha256;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.proto.Hex;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks the installed chaincode packages, whose file names contain their SHA-256 hashes. */
public final class PackageFiles {
    private static final Pattern NAME = Pattern.compile(".+\\.([0-9a-f]{64})\\.tar\\.gz");

    private PackageFiles() {}

    /** Describes each damaged package in a peer's directory, with the remedy. */
    public static List<String> damageIn(Path data) throws IOException {
        List<String> damage = new ArrayList<>();
        for (Path file : FileLookup.entries(data.resolve(PeerBackup.PACKAGES))) {
            damage(file).ifPresent(damage::add);
        }
        return damage;
    }

    static Optional<String> damage(Path file) throws IOException {
        Matcher name = NAME.matcher(String.valueOf(file.getFileName()));
        if (!name.matches()) {
            return Optional.empty();
        }
        try (InputStream content = Files.newInputStream(file)) {
            return Hex.of(Sha256.ofStream(content)).equals(name.group(1))
                    ? Optional.empty()
                    : Optional.of(
                            "the chaincode package " + file + " is damaged: it does not have the hash in its name."
                                    + " Replace the file by the original package, or by another peer's copy");
        }
    }
}
