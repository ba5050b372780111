package dev.grapevine.devnet.layout;

import dev.grapevine.crypto.generate.NodeSpec;
import dev.grapevine.crypto.generate.OrganisationSpec;
import dev.grapevine.crypto.generate.SubjectTemplate;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.MspId;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * An organisation with one node, and the paths of its files.
 *
 * @param port the port of its peer or orderer
 * @param directory its directory in cryptogen's layout
 */
public record Organisation(OrganisationSpec spec, int port, Path directory) {
    public static final String ADMIN = "Admin";
    public static final String USER = "User1";
    public static final String LOOPBACK = "127.0.0.1";

    static Organisation ofPeer(String name, int port, Path base) {
        return of(
                OrganisationSpec.Kind.PEERS, name, "peer0", name.toLowerCase(Locale.ROOT) + ".example.com", port, base);
    }

    static Organisation ofOrderer(int port, Path base) {
        return of(OrganisationSpec.Kind.ORDERERS, "Orderer", "orderer", "example.com", port, base);
    }

    private static Organisation of(
            OrganisationSpec.Kind kind, String name, String node, String domain, int port, Path base) {
        String host = node + "." + domain;
        List<NodeSpec> nodes = List.of(new NodeSpec(host, List.of(host, "localhost", LOOPBACK)));
        OrganisationSpec spec =
                new OrganisationSpec(kind, name, domain, true, "ca." + domain, SubjectTemplate.defaults(), nodes, 0);
        return new Organisation(spec, port, spec.folder(base));
    }

    public static InetSocketAddress onLoopback(int port) {
        return new Endpoint(LOOPBACK, port).toListen();
    }

    public String name() {
        return spec.name();
    }

    public MspId mspId() {
        return new MspId(name() + "MSP");
    }

    /** Returns the host name that the node has in {@code test-network}. */
    public String host() {
        return spec.nodes().get(0).commonName();
    }

    public Endpoint endpoint() {
        return new Endpoint("localhost", port);
    }

    /** Returns the directory with the node's {@code msp} and {@code tls}. */
    public Path node() {
        return directory
                .resolve(spec.kind() == OrganisationSpec.Kind.PEERS ? "peers" : "orderers")
                .resolve(host());
    }

    public Path ca() {
        return directory.resolve("ca").resolve(spec.authorityName() + "-cert.pem");
    }

    public Path tlsCa() {
        return directory.resolve("tlsca").resolve("tls" + spec.authorityName() + "-cert.pem");
    }

    String commonName(String user) {
        return user + "@" + spec.domain();
    }

    /** Returns the directory with a user's {@code msp} and {@code tls}. */
    public Path user(String user) {
        return directory.resolve("users").resolve(commonName(user));
    }

    public Path certificate(String user) {
        return user(user).resolve("msp/signcerts").resolve(commonName(user) + "-cert.pem");
    }

    public Path key(String user) {
        return user(user).resolve("msp/keystore/priv_sk");
    }

    @Override
    public String toString() {
        return name();
    }
}
