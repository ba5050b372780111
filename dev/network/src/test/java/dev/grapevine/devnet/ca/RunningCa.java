package dev.grapevine.devnet.ca;

import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.devnet.layout.CaFiles;
import dev.grapevine.devnet.layout.Credentials;
import dev.grapevine.devnet.layout.DataDirectory;
import dev.grapevine.devnet.layout.Exposure;
import dev.grapevine.devnet.layout.Layout;
import dev.grapevine.devnet.layout.Topology;
import dev.grapevine.node.NodeResources;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** The CA of a network with one organisation and without nodes. */
final class RunningCa implements Closeable {
    final List<String> output = new CopyOnWriteArrayList<>();
    final Layout layout;
    final DataDirectory data;
    final CaServers servers;
    final Organisation organisation;
    private final NodeResources resources = NodeResources.create(1, 1);

    /** @param port the CA's port */
    RunningCa(Path root, int port, Topology.User... users) throws IOException {
        this(root, port, Topology.of(List.of("Org1"), Map.of(), List.of(users)));
    }

    RunningCa(Path root, int port, Topology topology) throws IOException {
        layout = Layout.of(topology, root, port - 4, Exposure.LOOPBACK, Optional.empty());
        organisation = layout.organisation("Org1");
        data = DataDirectory.open(root);
        new Credentials(layout, data).complete();
        servers = new CaServers(layout, data, resources, output::add);
        servers.start();
    }

    CaClient newClient() throws GeneralSecurityException {
        return new CaClient(
                new CaFiles(layout, organisation).url(),
                layout.root().resolve("organizations/fabric-ca/org1/tls-cert.pem"));
    }

    @Override
    public void close() throws IOException {
        try (data;
                resources) {
            servers.close();
        }
    }
}
