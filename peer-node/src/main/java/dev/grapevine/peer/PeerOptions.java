package dev.grapevine.peer;

import dev.grapevine.chaincode.hosting.LaunchSettings;
import dev.grapevine.crypto.msp.KeySource;
import dev.grapevine.crypto.pem.TlsLayout;
import dev.grapevine.crypto.pkcs11.Pkcs11Settings;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.node.NodeOptions;
import dev.grapevine.node.config.BccspReader;
import dev.grapevine.node.config.ConfigurationException;
import dev.grapevine.node.config.KeyChanges;
import dev.grapevine.node.config.NodeConfiguration;
import dev.grapevine.node.config.Settings;
import dev.grapevine.peer.assembly.ReplicationReader;
import dev.grapevine.peer.config.CoreYaml;
import dev.grapevine.peer.config.LedgerSettings;
import dev.grapevine.peer.config.PeerConfiguration;
import dev.grapevine.peer.config.PeerReader;
import dev.grapevine.peer.config.ServiceSettings;
import dev.grapevine.peer.replication.PeerSettings;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import dev.grapevine.proto.settings.ChaincodeKeys;
import dev.grapevine.proto.settings.DockerKeys;
import dev.grapevine.proto.settings.IdentityKeys;
import dev.grapevine.proto.settings.Key;
import dev.grapevine.proto.settings.OperationsKeys;
import dev.grapevine.proto.settings.PeerKeys;
import dev.grapevine.proto.settings.Section;
import dev.grapevine.proto.settings.SettingValues;
import dev.grapevine.proto.settings.TlsKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;

/**
 * The identity and the settings of a peer, from which {@link GossipPeer#create} creates it. Begin with {@link #read} or
 * {@link #embedded}. The options are immutable, so each {@code with} method returns a changed copy.
 *
 * <pre>{@code
 * PeerOptions options = PeerOptions.embedded(msp, new MspId("Org1MSP"), "peer3.org1.example.com:7051", storage)
 *         .withTls(tls)
 *         .with("peer.gossip.bootstrap", "peer0.org1.example.com:7051")
 *         .with("ledger.retention.blocks", 100_000);
 * }</pre>
 *
 * @param settings the settings of gossip and replication
 */
@PublicApi
public record PeerOptions(
        @Internal NodeOptions nodeOptions,
        PeerSettings settings,
        @Internal ServiceSettings serviceSettings,
        @Internal KeySource keySource,
        @Internal Set<Key<?>> setByName) {
    @Internal
    public PeerOptions {
        setByName = Set.copyOf(setByName);
    }

    @Internal
    public PeerOptions(NodeOptions node, PeerSettings settings, ServiceSettings services) {
        this(node, settings, services, KeySource.MSP_DIRECTORY, Set.of());
    }

    /**
     * Loads a {@code core.yaml} with this process's {@code CORE_…} variables over it, as {@code grapevine node start}
     * does. To use other variables or none, pass the result of {@link CoreYaml#read} to {@link #of}.
     *
     * @throws IOException if the file cannot be read
     * @throws ConfigurationException if it has errors, which the message lists
     * @throws IllegalArgumentException if the identity is not a peer's, or if it or a TLS file cannot be used
     */
    public static PeerOptions read(Path coreYaml) throws IOException, ConfigurationException {
        return of(CoreYaml.read(coreYaml, System.getenv()));
    }

    /**
     * Loads the identity and the TLS files that a configuration names.
     *
     * @throws IllegalArgumentException if the identity is not a peer's, or if it or a TLS file cannot be used
     * @throws UncheckedIOException if a file cannot be read
     */
    public static PeerOptions of(PeerConfiguration configuration) {
        NodeConfiguration node = configuration.node();
        // The default path is relative to the file, which later changes no longer know.
        ServiceSettings services = configuration
                .services()
                .with(IdentityKeys.MSP_CONFIG_PATH, node.mspConfigPath())
                .with(TlsKeys.ENABLED, node.tls().isPresent());
        return new PeerOptions(NodeOptions.of(node), configuration.settings(), services, node.keys(), Set.of());
    }

    /**
     * Creates options without a file. Leader election and periodic state transfer are on, and the other keys have their
     * defaults. You must also call {@link #withTls} or {@link #withoutTls}.
     *
     * @param mspDirectory the peer's MSP directory, with {@code signcerts} and {@code keystore}
     * @param endpoint the {@code host:port} at which the peer listens and at which its organisation reaches it
     * @param storage the directory for ledgers and other data
     * @throws IllegalArgumentException if the MSP directory cannot be used, or the endpoint has port 0
     */
    public static PeerOptions embedded(Path mspDirectory, MspId mspId, String endpoint, Path storage) {
        return embedded(mspDirectory, mspId, endpoint, storage, KeySource.MSP_DIRECTORY);
    }

    /**
     * Creates options as {@link #embedded(Path, MspId, String, Path)} does, with a signing key outside the MSP
     * directory, such as in the HSM that {@link Pkcs11Settings} describe.
     *
     * @throws IllegalArgumentException if the MSP directory or the key cannot be used, or the endpoint has port 0
     */
    public static PeerOptions embedded(Path mspDirectory, MspId mspId, String endpoint, Path storage, KeySource keys) {
        SettingValues values = BccspReader.valuesOf(keys)
                .with(IdentityKeys.MSP_CONFIG_PATH, mspDirectory)
                .with(IdentityKeys.LOCAL_MSP_ID, mspId.name())
                .with(PeerKeys.ADDRESS, endpoint)
                .with(PeerKeys.LISTEN_ADDRESS, endpoint)
                .with(PeerKeys.FILE_SYSTEM_PATH, storage);
        return new PeerOptions(
                NodeOptions.embedded(mspDirectory, mspId, endpoint, storage, keys),
                PeerSettings.replicating(endpoint),
                new ServiceSettings(values, LaunchSettings.servicesOnly()),
                keys,
                Set.of());
    }

    /**
     * Sets a key of {@code core.yaml}, which docs/reference/configuration.md lists. The value is checked at once, by the rules
     * for the file. A value for which the file would only get a warning is refused too.
     *
     * <p>The keys below {@code operations}, {@code metrics} and {@code peer.warmUp} are refused, because an embedded
     * peer does not start those parts.
     *
     * @param key the dotted name in any letter case, such as {@code ledger.retention.blocks}
     * @param value a text as in the file, a number, a boolean, a {@link java.time.Duration}, a {@link Path}, or a list
     *     of such values or of maps. A relative path starts at the working directory. An empty text selects the default
     * @throws IllegalArgumentException if the key is unknown or has no effect, or if the value cannot be used
     */
    public PeerOptions with(String key, Object value) {
        return with(Collections.singletonMap(key, value));
    }

    /**
     * Sets several keys as {@link #with(String, Object)} does, and checks them together. Use this for keys that are
     * valid only in combination, such as a certificate and its private key.
     *
     * @throws IllegalArgumentException if a key is unknown or has no effect, or if a value cannot be used
     */
    public PeerOptions with(Map<String, ?> values) {
        Set<Key<?>> named = new HashSet<>(setByName);
        for (String name : values.keySet()) {
            Key<?> key = KeyChanges.declaration(name);
            if (key.section().equals(OperationsKeys.SECTION)) {
                throw new IllegalArgumentException(key + " has no effect on an embedded peer, which has no warm-up and"
                        + " leaves its operations endpoint and metrics to NodeOperations.start");
            }
            named.add(key);
        }
        return new PeerOptions(nodeOptions, settings, serviceSettings, keySource, named)
                .apply(KeyChanges.of(values, serviceSettings.values()));
    }

    /**
     * Enables TLS with {@code server.crt}, {@code server.key} and {@code ca.crt} from a Fabric TLS directory, or with what Fabric CA has enrolled there. TLS is
     * mutual, and the peer dials with the same certificate, unless keys that are set by name say otherwise.
     *
     * @throws IllegalArgumentException if a file cannot be used
     * @throws UncheckedIOException if a file cannot be read
     */
    public PeerOptions withTls(Path tlsDirectory) {
        TlsLayout layout = new TlsLayout(tlsDirectory);
        List<Key<?>> named = setByNameIn(TlsKeys.SECTION);
        SettingValues values = serviceSettings
                .values()
                .withAll(TlsKeys.SECTION.keys(), SettingValues.DEFAULTS)
                .with(TlsKeys.CLIENT_AUTH_REQUIRED, true)
                .with(TlsKeys.ROOTCERT_FILE, Optional.of(layout.serverRoots()))
                .withAll(named, serviceSettings.values())
                .with(TlsKeys.ENABLED, true)
                .with(TlsKeys.CERT_FILE, Optional.of(layout.serverCertificate()))
                .with(TlsKeys.KEY_FILE, Optional.of(layout.serverKey()));
        ServiceSettings services = new ServiceSettings(values, serviceSettings.launch());
        return new PeerOptions(nodeOptions.withTls(tlsDirectory), settings, services, keySource, setByName)
                .apply(KeyChanges.repeating(named, values));
    }

    /** Disables TLS, so that anybody on the network can read and alter the peer's traffic, including private data. */
    public PeerOptions withoutTls() {
        return with(TlsKeys.ENABLED.name(), false);
    }

    void requireTlsChoice() {
        if (nodeOptions.tls().isEmpty()
                && serviceSettings.values().find(TlsKeys.ENABLED).isEmpty()) {
            throw new IllegalArgumentException(
                    "TLS is neither enabled nor disabled; call PeerOptions.withTls, or withoutTls to run without it");
        }
    }

    /** Changes the settings of gossip and replication. The function receives them with all earlier changes. */
    public PeerOptions withSettings(UnaryOperator<PeerSettings> change) {
        return new PeerOptions(nodeOptions, change.apply(settings), serviceSettings, keySource, setByName);
    }

    /**
     * Sets {@code ledger.state.stateDatabase}. It must be the database of the channel's Go peers, because those with
     * CouchDB refuse some transactions. The state is stored in RocksDB in either case.
     */
    public PeerOptions withStateDatabase(StateDatabase database) {
        return withServices(serviceSettings.withStateDatabase(database));
    }

    /**
     * Lets the peer build and launch chaincode. Administrators who install a package can then run any code with the
     * rights of this process, so an {@linkplain #embedded embedded} peer only dials services by default. Keys that are
     * set by name take precedence over these settings, whichever call comes first.
     */
    public PeerOptions withLaunch(LaunchSettings launch) {
        Settings named = KeyChanges.repeating(
                setByNameIn(PeerKeys.SECTION, ChaincodeKeys.SECTION, DockerKeys.SECTION), serviceSettings.values());
        ServiceSettings services = new PeerReader(named).over(serviceSettings.withLaunch(launch));
        KeyChanges.requireValid(named);
        return withServices(services);
    }

    /**
     * Returns the peer's identity, TLS credentials, listen address and data directory.
     *
     * @deprecated The result exposes internal types. Change these settings with {@link #with(String, Object)}.
     */
    @Deprecated
    public NodeOptions node() {
        return nodeOptions;
    }

    /**
     * Returns the settings of the ledger, of chaincode and of the services for clients.
     *
     * @deprecated The result is an internal type. Change these settings with {@link #with(String, Object)}.
     */
    @Deprecated
    public ServiceSettings services() {
        return serviceSettings;
    }

    /** Returns a key's value. The keys of gossip and replication are read from {@link #settings} instead. */
    @Internal
    public <T> T get(Key<T> key) {
        return serviceSettings.get(key);
    }

    /** Returns the directory for snapshots of ledgers. */
    @Internal
    public Path snapshots() {
        return LedgerSettings.snapshots(nodeOptions.storage(), serviceSettings);
    }

    /** Returns the settings with which the peer's ledgers validate blocks. */
    @Internal
    public ValidationSettings validation(Executor workers) {
        return LedgerSettings.validation(
                nodeOptions.identity().mspId(), settings, serviceSettings, nodeOptions.provider(), workers);
    }

    private PeerOptions withServices(ServiceSettings services) {
        return new PeerOptions(nodeOptions, settings, services, keySource, setByName);
    }

    private List<Key<?>> setByNameIn(Section... sections) {
        return setByName.stream()
                .filter(key -> List.of(sections).contains(key.section()))
                .toList();
    }

    private PeerOptions apply(Settings changes) {
        PeerReader reader = new PeerReader(changes);
        KeySource keys = BccspReader.readOrKeep(changes, keySource);
        PeerOptions changed = new PeerOptions(
                nodeOptions.with(changes, keys),
                new ReplicationReader(changes).over(settings),
                reader.over(serviceSettings),
                keys,
                setByName);
        KeyChanges.requireValid(changes);
        return changed;
    }
}
