package dev.grapevine.peer;

import dev.grapevine.chaincode.hosting.LaunchSettings;
import dev.grapevine.crypto.msp.KeySource;
import dev.grapevine.crypto.pkcs11.Pkcs11Settings;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.node.NodeOptions;
import dev.grapevine.peer.config.PeerConfiguration;
import dev.grapevine.peer.config.ServiceSettings;
import dev.grapevine.peer.replication.PeerSettings;
import dev.grapevine.proto.MspId;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/**
 * The settings of a peer, and its identity.
 *
 * @param node who it is, and where; its storage has the ledgers, too
 */
public record PeerOptions(NodeOptions node, PeerSettings settings, ServiceSettings services) {
    /**
     * A peer as its configuration describes it.
     *
     * @throws IllegalArgumentException if its identity is not a peer's, or that or a TLS file cannot be used, saying why
     * @throws UncheckedIOException if a file cannot be read
     */
    public static PeerOptions of(PeerConfiguration configuration) {
        return new PeerOptions(
                NodeOptions.of(configuration.node()), configuration.settings(), configuration.services());
    }

    /**
     * A peer for a program that embeds it: it replicates, elects leaders and fetches what is missing out of the box.
     *
     * @param mspDirectory its MSP directory, with signcerts and keystore
     * @param endpoint {@code host:port} at which its own organisation reaches it, and where it listens
     * @throws IllegalArgumentException if the MSP directory cannot be used, or the endpoint has port 0, saying why
     */
    public static PeerOptions embedded(Path mspDirectory, MspId mspId, String endpoint, Path storage) {
        return embedded(mspDirectory, mspId, endpoint, storage, KeySource.MSP_DIRECTORY);
    }

    /**
     * The same with a key that is elsewhere, such as in the HSM that {@link Pkcs11Settings} describe.
     *
     * @throws IllegalArgumentException also if the key cannot sign, saying why
     */
    public static PeerOptions embedded(Path mspDirectory, MspId mspId, String endpoint, Path storage, KeySource keys) {
        return new PeerOptions(
                NodeOptions.embedded(mspDirectory, mspId, endpoint, storage, keys),
                PeerSettings.replicating(endpoint),
                ServiceSettings.defaults());
    }

    /** The same with TLS from a Fabric TLS folder: {@code server.crt}, {@code server.key} and {@code ca.crt}. */
    public PeerOptions withTls(Path tlsDirectory) {
        return new PeerOptions(node.withTls(tlsDirectory), settings, services);
    }

    /** Where snapshots of ledgers go. */
    Path snapshots() {
        return snapshots(node.storage(), services);
    }

    static Path snapshots(Path storage, ServiceSettings services) {
        return services.snapshots().orElseGet(() -> storage.resolve("snapshots"));
    }

    /** The same with some settings changed. */
    public PeerOptions withSettings(UnaryOperator<PeerSettings> change) {
        return new PeerOptions(node, change.apply(settings), services);
    }

    /**
     * The same for channels whose Go peers keep the world state in another database than LevelDB: those with CouchDB refuse some
     * transactions.
     */
    public PeerOptions withStateDatabase(StateDatabase database) {
        return new PeerOptions(node, settings, services.withStateDatabase(database));
    }

    /**
     * The same for a peer that may build and launch chaincode. An {@linkplain #embedded embedded} peer only dials services unless it is given
     * this, because administrators who install a package can then run any code with the rights of the process.
     */
    public PeerOptions withLaunch(LaunchSettings launch) {
        return new PeerOptions(node, settings, services.withLaunch(launch));
    }
}
