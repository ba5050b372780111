package dev.grapevine.peer;

import com.google.common.collect.Sets;
import dev.grapevine.base.settings.IdentityKeys;
import dev.grapevine.base.settings.Key;
import dev.grapevine.base.settings.OperationsKeys;
import dev.grapevine.base.settings.PeerKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.settings.TlsKeys;
import dev.grapevine.chaincode.hosting.LaunchSettings;
import dev.grapevine.crypto.msp.KeySource;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.X509SigningIdentity;
import dev.grapevine.crypto.pem.TlsLayout;
import dev.grapevine.crypto.pkcs11.Pkcs11Settings;
import dev.grapevine.gossipservice.assembly.ReplicationReader;
import dev.grapevine.node.NodeOptions;
import dev.grapevine.node.config.BccspReader;
import dev.grapevine.node.config.ConfigurationException;
import dev.grapevine.node.config.KeyChanges;
import dev.grapevine.node.config.NodeConfiguration;
import dev.grapevine.node.config.Settings;
import dev.grapevine.peer.config.CoreYaml;
import dev.grapevine.peer.config.LaunchReader;
import dev.grapevine.peer.config.LoadedOptions;
import dev.grapevine.peer.config.PeerConfiguration;
import dev.grapevine.peer.config.PeerReader;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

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
 */
@PublicApi
public final class PeerOptions {
    private final Choices choices;
    private final NodeOptions node;
    private final SettingValues settings;
    private final LaunchSettings launch;

    /**
     * The state from which everything else is derived.
     *
     * @param keys the values of all keys
     * @param launch the argument of {@link #withLaunch}, for what no key describes
     * @param setByName the keys that {@link #withLaunch} and {@link #withTls} must not override
     */
    private record Choices(
            SettingValues keys, KeySource keySource, Optional<LaunchSettings> launch, Set<Key<?>> setByName) {
        /** Replaces the values, except those of the keys that are set by name. */
        SettingValues unlessNamed(SettingValues proposed) {
            return proposed.withAll(setByName, keys);
        }
    }

    private PeerOptions(Choices choices, NodeOptions node, SettingValues settings, LaunchSettings launch) {
        this.choices = choices;
        this.node = node;
        this.settings = settings;
        this.launch = launch;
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
        // A second reading would detect the machine's address again at each renewal of certificates.
        return new PeerOptions(
                new Choices(resolved(configuration.keys(), node), node.keys(), Optional.empty(), Set.of()),
                NodeOptions.of(node),
                resolved(configuration.settings(), node),
                configuration.launch());
    }

    /** The default path is relative to the file, which later changes no longer know. */
    private static SettingValues resolved(SettingValues values, NodeConfiguration node) {
        return values.with(IdentityKeys.MSP_CONFIG_PATH, node.mspConfigPath())
                .with(TlsKeys.ENABLED, node.tls().isPresent());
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
        SettingValues values = BccspReader.withKeysOf(keys, ReplicationReader.REPLICATING)
                .with(IdentityKeys.MSP_CONFIG_PATH, mspDirectory);
        return embedded(NodeOptions.embedded(mspDirectory, mspId, endpoint, storage, keys), values, keys);
    }

    /** Creates options for credentials that are already loaded, and that may have no files. */
    @Internal
    public static PeerOptions embedded(NodeOptions node) {
        SettingValues values =
                ReplicationReader.REPLICATING.with(TlsKeys.ENABLED, node.tls().isPresent());
        return embedded(node, values, KeySource.MSP_DIRECTORY);
    }

    private static PeerOptions embedded(NodeOptions node, SettingValues values, KeySource source) {
        SettingValues keys = values.with(
                        IdentityKeys.LOCAL_MSP_ID, node.identity().mspId().name())
                .with(PeerKeys.ADDRESS, node.listenAddress())
                .with(PeerKeys.LISTEN_ADDRESS, node.listenAddress())
                .with(PeerKeys.FILE_SYSTEM_PATH, node.storage());
        return derive(new Choices(keys, source, Optional.empty(), Set.of()), node, Map.of(), Set.of());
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
        Set<Key<?>> named = new HashSet<>();
        for (String name : values.keySet()) {
            Key<?> key = KeyChanges.declaration(name);
            if (key.section().equals(OperationsKeys.SECTION)) {
                throw new IllegalArgumentException(key + " has no effect on an embedded peer, which has no warm-up and"
                        + " leaves its operations endpoint and metrics to NodeOperations.start");
            }
            named.add(key);
        }
        Choices next = new Choices(
                choices.keys(),
                choices.keySource(),
                choices.launch(),
                Set.copyOf(Sets.union(choices.setByName(), named)));
        return derive(next, node, values, named);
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
        SettingValues mutual = choices.keys()
                .withAll(TlsKeys.SECTION.keys(), SettingValues.DEFAULTS)
                .with(TlsKeys.CLIENT_AUTH_REQUIRED, true)
                .with(TlsKeys.ROOTCERT_FILE, Optional.of(layout.serverRoots()));
        SettingValues keys = choices.unlessNamed(mutual)
                .with(TlsKeys.CERT_FILE, Optional.of(layout.serverCertificate()))
                .with(TlsKeys.KEY_FILE, Optional.of(layout.serverKey()));
        Set<Key<?>> overriding = Sets.filter(choices.setByName(), TlsKeys.SECTION.keys()::contains);
        Choices next = new Choices(keys, choices.keySource(), choices.launch(), choices.setByName());
        return derive(next, node.withTls(tlsDirectory), Map.of(TlsKeys.ENABLED.name(), true), overriding);
    }

    /** Disables TLS, so that anybody on the network can read and alter the peer's traffic, including private data. */
    public PeerOptions withoutTls() {
        return with(TlsKeys.ENABLED.name(), false);
    }

    void requireTlsChoice() {
        if (settings.find(TlsKeys.ENABLED).isEmpty()) {
            throw new IllegalArgumentException(
                    "TLS is neither enabled nor disabled; call PeerOptions.withTls, or withoutTls to run without it");
        }
    }

    /**
     * Lets the peer build and launch chaincode. Administrators who install a package can then run any code with the
     * rights of this process, so an {@linkplain #embedded embedded} peer only dials services by default. Keys that are
     * set by name take precedence over these settings, whichever call comes first.
     */
    public PeerOptions withLaunch(LaunchSettings launch) {
        SettingValues keys = choices.unlessNamed(LaunchReader.withKeysOf(launch, choices.keys()));
        return derive(
                new Choices(keys, choices.keySource(), Optional.of(launch), choices.setByName()),
                node,
                Map.of(),
                Set.of());
    }

    /** Returns a copy with other credentials than the MSP directory has, such as further CRLs. */
    @Internal
    public PeerOptions withIdentity(Msp msp, X509SigningIdentity identity) {
        NodeOptions changed =
                new NodeOptions(msp, identity, node.provider(), node.tls(), node.listenAddress(), node.storage());
        return new PeerOptions(choices, changed, settings, launch);
    }

    /** Returns the identity and the TLS credentials, as they were loaded from the files that the keys name. */
    @Internal
    public NodeOptions nodeOptions() {
        return node;
    }

    /** Returns the values with which the peer runs. */
    @Internal
    public SettingValues settings() {
        return settings;
    }

    @Internal
    public LaunchSettings launch() {
        return launch;
    }

    /** Returns a key's value. Of the Docker settings that {@link #withLaunch} has passed, only the endpoint is a key. */
    @Internal
    public <T> T get(Key<T> key) {
        return settings.get(key);
    }

    @Internal
    public LoadedOptions loaded() {
        return new LoadedOptions(node, settings);
    }

    /** Lists the keys that differ from their defaults, and hides secrets. */
    @Override
    public String toString() {
        return "PeerOptions" + settings;
    }

    /**
     * Sets keys, checks all of them as in a file, and derives the rest anew.
     *
     * @param reloaded the keys whose files are loaded again; an HSM is thus not opened for every change
     */
    private static PeerOptions derive(Choices choices, NodeOptions loaded, Map<String, ?> given, Set<Key<?>> reloaded) {
        Settings reading = KeyChanges.of(given, choices.keys());
        KeySource source =
                reloaded.stream().anyMatch(BccspReader::reads) ? BccspReader.read(reading) : choices.keySource();
        SettingValues settings = PeerReader.read(reading);
        LaunchSettings launch = new LaunchReader(reading, choices.launch(), choices.setByName()).read();
        NodeOptions node = loaded.with(reading, reloaded, source);
        KeyChanges.requireValid(reading);
        return new PeerOptions(
                new Choices(reading.values(), source, choices.launch(), choices.setByName()), node, settings, launch);
    }
}
