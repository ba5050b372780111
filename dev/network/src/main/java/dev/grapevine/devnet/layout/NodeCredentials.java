package dev.grapevine.devnet.layout;

import dev.grapevine.crypto.generate.NodeSpec;
import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.crypto.pem.PemText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.util.Collection;
import java.util.List;

/** Issues the nodes that a later start has added to an organisation, or has given a further host name. */
final class NodeCredentials {
    private NodeCredentials() {}

    static void complete(Organisation organisation) throws IOException {
        List<NodeSpec> nodes = organisation.spec().nodes();
        for (int number = 0; number < nodes.size(); number++) {
            Path tls = organisation.node(number).tls();
            // The TLS key is written last, so a node whose files are incomplete is issued again.
            Path key = tls.resolve("server.key");
            if (!Files.exists(key)
                    || !covers(tls.resolve("server.crt"), nodes.get(number).alternativeNames())) {
                organisation.readAuthorities().writeNode(organisation.directory(), nodes.get(number));
            }
        }
    }

    /** Returns whether a server's TLS certificate is valid for all of these hosts. */
    static boolean covers(Path certificate, List<String> hosts) throws IOException {
        try {
            Collection<List<?>> names =
                    PemText.read(certificate).certificates().get(0).getSubjectAlternativeNames();
            return names != null
                    && names.stream()
                            .map(name -> String.valueOf(name.get(1)))
                            .toList()
                            .containsAll(hosts);
        } catch (CertificateParsingException e) {
            throw new IOException("cannot read the host names in " + certificate, e);
        }
    }
}
