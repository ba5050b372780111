package dev.grapevine.devnet.layout;

import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.network.Organisation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;

/** Copies the root certificates to the names that they have after {@code test-network -ca}. Existing files stay. */
record RootCopies(Layout layout) {
    /** The orderer's organisation has no CA here, so its files have the same names at any port. */
    private static final String OF_ORDERER = "localhost-9054-ca-orderer.pem";

    void complete() throws IOException {
        complete(layout.orderer(), OF_ORDERER, List.of(Organisation.ADMIN));
        for (Organisation organisation : layout.organisations()) {
            String name = "localhost-" + layout.caPort(organisation) + "-" + new CaFiles(layout, organisation).name()
                    + ".pem";
            complete(organisation, name, layout.users(organisation));
            copy(organisation.tlsCa(), organisation.directory().resolve("msp/tlscacerts"), "ca.crt");
        }
    }

    private static void complete(Organisation organisation, String name, List<String> users) throws IOException {
        copy(organisation.ca(), organisation.directory().resolve("msp/cacerts"), name);
        for (String user : users) {
            copy(organisation.ca(), organisation.user(user).msp().resolve("cacerts"), name);
        }
        for (int number = 0; number < organisation.spec().nodes().size(); number++) {
            MemberFiles node = organisation.node(number);
            copy(organisation.ca(), node.msp().resolve("cacerts"), name);
            copy(organisation.tlsCa(), node.tls().resolve("tlscacerts"), "tls-" + name);
        }
    }

    static void copy(Path root, Path directory, String name) throws IOException {
        if (!Files.exists(directory.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
            WholeFiles.copy(root, directory.resolve(name));
        }
    }
}
