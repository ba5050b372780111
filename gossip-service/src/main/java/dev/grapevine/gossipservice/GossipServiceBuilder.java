package dev.grapevine.gossipservice;

import dev.grapevine.base.Printable;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.base.settings.ChannelKeys;
import dev.grapevine.base.settings.ConnectionKeys;
import dev.grapevine.base.settings.DeliveryKeys;
import dev.grapevine.base.settings.ElectionKeys;
import dev.grapevine.base.settings.ExtensionKeys;
import dev.grapevine.base.settings.GossipKeys;
import dev.grapevine.base.settings.IdentityKeys;
import dev.grapevine.base.settings.Key;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.settings.PeerKeys;
import dev.grapevine.base.settings.PrivateDataKeys;
import dev.grapevine.base.settings.Section;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.settings.StateTransferKeys;
import dev.grapevine.base.settings.TlsKeys;
import dev.grapevine.crypto.pem.TlsLayout;
import dev.grapevine.gossipservice.assembly.Replication;
import dev.grapevine.gossipservice.assembly.ReplicationReader;
import dev.grapevine.node.Callbacks;
import dev.grapevine.node.NodeOptions;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.NodeRuntime;
import dev.grapevine.node.config.KeyChanges;
import dev.grapevine.node.config.Settings;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.api.PublicApi;
import java.io.IOException;
import java.nio.file.AccessMode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Timer;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Configures and starts a {@link GossipService}. Leader election, state transfer and mutual TLS are on by default.
 * {@link GossipService#of} creates the builder, which is not thread-safe.
 */
@PublicApi
public final class GossipServiceBuilder {
    private static final Set<Section> SECTIONS = Set.of(
            IdentityKeys.SECTION,
            TlsKeys.SECTION,
            ConnectionKeys.SECTION,
            MembershipKeys.SECTION,
            GossipKeys.SECTION,
            ChannelKeys.SECTION,
            ElectionKeys.SECTION,
            StateTransferKeys.SECTION,
            ExtensionKeys.SECTION,
            DeliveryKeys.SECTION);
    private static final Set<Key<?>> OTHER_KEYS = Set.of(
            PeerKeys.ADDRESS, PeerKeys.LISTEN_ADDRESS, PeerKeys.FILE_SYSTEM_PATH, PrivateDataKeys.PUSH_ACK_TIMEOUT);

    private final Map<String, Object> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private Meters meters = Meters.NONE;
    private @Nullable NodeResources resources;
    private boolean keepsJvmAlive;

    GossipServiceBuilder(Path identity, MspId mspId, String endpoint) {
        TlsLayout tls = new TlsLayout(identity.resolve("tls"));
        values.put(IdentityKeys.MSP_CONFIG_PATH.name(), identity.resolve("msp"));
        values.put(IdentityKeys.LOCAL_MSP_ID.name(), mspId.name());
        values.put(PeerKeys.ADDRESS.name(), endpoint);
        values.put(
                PeerKeys.LISTEN_ADDRESS.name(),
                Endpoint.parse(endpoint)
                        .accepted()
                        .map(own -> own.toBind().toString())
                        .orElse(endpoint));
        values.put(PeerKeys.FILE_SYSTEM_PATH.name(), identity.resolve("storage"));
        values.put(TlsKeys.ENABLED.name(), true);
        values.put(TlsKeys.CLIENT_AUTH_REQUIRED.name(), true);
        values.put(TlsKeys.CERT_FILE.name(), tls.serverCertificate());
        values.put(TlsKeys.KEY_FILE.name(), tls.serverKey());
        values.put(TlsKeys.ROOTCERT_FILE.name(), tls.serverRoots());
    }

    /** Sets the peers of the same organisation to dial at startup, each as {@code host:port}. */
    public GossipServiceBuilder bootstrap(String... addresses) {
        return with(MembershipKeys.BOOTSTRAP.name(), List.of(addresses));
    }

    /** Sets the directory for the known peers and shared data. The default is {@code storage} in the identity's directory. */
    public GossipServiceBuilder storage(Path directory) {
        return with(PeerKeys.FILE_SYSTEM_PATH.name(), directory);
    }

    /**
     * Sets a key of {@code core.yaml} for the identity, TLS, connections, gossip or the client of the ordering service.
     * {@link #start} checks the values together.
     *
     * @param key the dotted name in any letter case, such as {@code peer.gossip.externalEndpoint}
     * @param value a text as in the file, a number, a boolean, a {@link java.time.Duration}, a {@link Path}, or a list
     *     of such values or of maps
     * @throws IllegalArgumentException if the key is unknown or has no effect
     */
    public GossipServiceBuilder with(String key, Object value) {
        Key<?> declared = KeyChanges.declaration(key);
        if (!SECTIONS.contains(declared.section()) && !OTHER_KEYS.contains(declared)) {
            throw new IllegalArgumentException(
                    key + " has no effect on the gossip service; only a whole peer reads it");
        }
        values.put(key, value);
        return this;
    }

    /** Sets the receiver of the metrics, such as a {@code MicrometerMeters}. */
    public GossipServiceBuilder meters(Meters target) {
        meters = target;
        return this;
    }

    /** Shares threads with other members in this process. The caller keeps the resources and closes them. */
    public GossipServiceBuilder resources(NodeResources shared) {
        resources = shared;
        return this;
    }

    /** Keeps the JVM running until the service has stopped. By default all its threads are daemons, so the JVM may exit when {@code main} returns. */
    public GossipServiceBuilder keepJvmAlive() {
        keepsJvmAlive = true;
        return this;
    }

    /**
     * Starts the service.
     *
     * @return a future that completes when the service listens, even if it has found no other peer yet
     * @throws IllegalArgumentException if a value or a certificate cannot be used
     */
    public CompletableFuture<GossipService> start() {
        Settings keys = KeyChanges.of(values, ReplicationReader.REPLICATING);
        NodeOptions options = NodeOptions.of(keys);
        SettingValues settings = ReplicationReader.read(keys);
        KeyChanges.requireValid(keys);
        NodeResources threads = resources == null ? NodeResources.create() : resources;
        boolean holdsJvm = keepsJvmAlive;
        NodeRuntime<ServiceChannels> node =
                Replication.runtime(options, settings, threads, meters, (runtime, replication) -> {
                    ServiceChannels channels = new ServiceChannels(
                            replication.get(), options.provider(), runtime.loop(), threads.control(), meters);
                    runtime.atEnd(channels::close);
                    if (holdsJvm) {
                        // The timer has no tasks, and serves only as an idle thread that is no daemon.
                        runtime.atEnd(new Timer("grapevine-keep-alive", false)::cancel);
                    }
                    return channels;
                });
        node.prepareWith(progress -> requireUsable(options.storage()));
        GossipService service = new GossipService(node);
        if (resources == null) {
            var unused = service.ended().whenComplete((done, failure) -> threads.close());
        }
        return Callbacks.handOver(service.start().thenApply(done -> service), GossipService::close);
    }

    private static void requireUsable(Path storage) throws IOException {
        String remedy = "; choose another one with GossipServiceBuilder.storage(...)";
        if (FileLookup.existsUnchecked(storage.resolve("lifecycle/chaincodes"))) {
            throw new IOException("the storage directory " + storage + " belongs to a whole peer" + remedy);
        }
        try {
            PrivateFiles.createFolder(storage);
            storage.getFileSystem().provider().checkAccess(storage, AccessMode.WRITE);
        } catch (IOException e) {
            throw new IOException("the storage directory is not writable: " + Printable.reason(e) + remedy, e);
        }
    }
}
