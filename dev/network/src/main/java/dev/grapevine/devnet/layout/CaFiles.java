package dev.grapevine.devnet.layout;

import dev.grapevine.base.files.DurableDirectories;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.network.Organisation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Writes the files through which clients find an organisation's CA. A real Fabric CA uses the same paths, and its files stay. */
public record CaFiles(Layout layout, Organisation organisation) {
    /** This first line tells the network's files from the user's. Readers of PEM and YAML skip it. */
    private static final String MARK = "# The development network rewrites this file as long as it has this line.\n";

    /** Returns the name that clients put into their requests. */
    public String name() {
        return layout.fablo().isPresent() ? organisation.spec().authorityName() : "ca-" + lowerName();
    }

    public String url() {
        return layout.url("http", Exposure.LOCALHOST, layout.caPort(organisation));
    }

    private String lowerName() {
        return organisation.name().toLowerCase(Locale.ROOT);
    }

    /** Writes the files, and returns the certificates that it has left alone because they are the user's. */
    public List<Path> write() throws IOException {
        writeClientHome();
        Path home = layout.keys().resolve("fabric-ca").resolve(lowerName());
        if (!isDirectoryOrMissing(home.resolveSibling("")) || !isDirectoryOrMissing(home)) {
            return List.of(home);
        }
        GitIgnore.createCovered(home);
        // Clients use either file as their trusted root, and only Go would accept the server's own certificate as one.
        String root = Files.readString(organisation.ca());
        List<Path> foreign = new ArrayList<>();
        for (Path file : List.of(home.resolve("ca-cert.pem"), home.resolve("tls-cert.pem"))) {
            if (!replace(file, root)) {
                foreign.add(file);
            }
        }
        return foreign;
    }

    /**
     * The samples use the organisation's directory as the home of {@code fabric-ca-client}, and expect a registrar there. The registrar has
     * a separate MSP directory, because an enrolment overwrites it.
     */
    private void writeClientHome() throws IOException {
        Path msp = organisation.directory().resolve("registrar");
        if (!Files.exists(msp, LinkOption.NOFOLLOW_LINKS)) {
            MemberFiles admin = organisation.user(Organisation.ADMIN);
            Path draft = msp.resolveSibling(".registrar.draft");
            PrivateFiles.deleteTree(draft);
            PrivateFiles.createFolder(draft);
            Files.copy(
                    admin.key(),
                    Files.createDirectory(draft.resolve("keystore")).resolve("priv_sk"));
            Files.copy(
                    admin.certificate(),
                    Files.createDirectory(draft.resolve("signcerts")).resolve("cert.pem"));
            DurableDirectories.move(draft, msp);
        }
        replace(organisation.directory().resolve("fabric-ca-client-config.yaml"), """
                url: %s
                mspdir: registrar
                tls:
                  certfiles: [ca/%s]
                csr:
                  names: [{C: US, ST: North Carolina, O: Hyperledger}]
                """.formatted(
                        url(), organisation.ca().getFileName()));
    }

    private static boolean isDirectoryOrMissing(Path path) {
        return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS) || !Files.exists(path, LinkOption.NOFOLLOW_LINKS);
    }

    /** Writes a file unless it is the user's, and returns whether it has done so. */
    private static boolean replace(Path file, String content) throws IOException {
        boolean own = !Files.exists(file, LinkOption.NOFOLLOW_LINKS)
                || (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                        && Files.readString(file, StandardCharsets.ISO_8859_1).startsWith(MARK));
        if (own) {
            WholeFiles.write(file, MARK + content);
        }
        return own;
    }
}
