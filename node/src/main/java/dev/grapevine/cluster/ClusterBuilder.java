package dev.grapevine.cluster;

import dev.grapevine.base.Printable;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.base.settings.ExtensionKeys;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.crypto.msp.KeySource;
import dev.grapevine.discovery.DiscoveryConfig;
import dev.grapevine.discovery.FailureDetection;
import dev.grapevine.discovery.liveness.LivenessConfig;
import dev.grapevine.node.Callbacks;
import dev.grapevine.node.NodeOptions;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.config.ConfigurationException;
import dev.grapevine.node.config.MemberSettings;
import dev.grapevine.node.config.NodeConfiguration;
import dev.grapevine.node.config.Settings;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.api.PublicApi;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessMode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Configures and starts a member of a cluster. {@link Cluster#of} creates the builder, which is not thread-safe. */
@PublicApi
public final class ClusterBuilder {
    private static final Pattern LABEL = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,63}");

    private final Path identity;
    private MemberAddress address;
    private String label = Cluster.LABEL;
    private @Nullable Path storage;
    private KeySource keys = KeySource.MSP_DIRECTORY;
    private @Nullable MemberSettings settings;
    private boolean settingsChooseDetection;
    private @Nullable LivenessConfig pace;
    private Meters meters = Meters.NONE;
    private @Nullable NodeResources resources;
    Map<String, String> properties = Map.of();
    List<Endpoint> seeds = List.of();

    @Nullable
    Predicate<ClusterMember> admitted;

    ClusterBuilder(Path identity, String address) {
        this.identity = identity;
        this.address = MemberAddress.of(address);
    }

    /**
     * Sets the members to dial at startup, each as {@code host:port}. All addresses of a host name are tried. The first
     * member of a cluster needs no seeds.
     *
     * @throws IllegalArgumentException if an address is malformed
     */
    public ClusterBuilder seeds(String... addresses) {
        seeds = Seeds.parse(addresses);
        return this;
    }

    /** Sets the member's initial properties, which other members see. */
    public ClusterBuilder properties(Map<String, String> initial) {
        properties = Map.copyOf(initial);
        return this;
    }

    /**
     * Names the cluster. Members with different labels never meet, even if they share a CA.
     *
     * @throws IllegalArgumentException unless the label has at most 64 letters, digits, dots, hyphens and underscores
     */
    public ClusterBuilder label(String name) {
        if (!LABEL.matcher(name).matches()) {
            throw new IllegalArgumentException("'" + name
                    + "' is not a valid label; it must consist of letters, digits, dots, hyphens and" + " underscores");
        }
        label = name;
        return this;
    }

    /** Sets the timing of failure detection. The default is {@link LivenessConfig#lan()}. */
    public ClusterBuilder pace(LivenessConfig chosen) {
        pace = chosen;
        return this;
    }

    /**
     * Reads the intervals, the failure detector and the write policies from the keys below {@code peer.gossip} in a
     * {@code core.yaml}. {@link #start} refuses a file that selects another detector or sets its times, if {@link #pace} is set too.
     *
     * @throws IllegalArgumentException if the file cannot be used; the message lists all errors
     */
    public ClusterBuilder settings(Path file) {
        try {
            Settings keys = Settings.read(file, Map.of());
            settings = NodeConfiguration.readSettings(keys, address.advertised().toString());
            settingsChooseDetection = settings.discovery().detection().kind() != FailureDetection.Kind.SWIM
                    || Stream.of(
                                    ExtensionKeys.LIVENESS_PRESET,
                                    ExtensionKeys.LIVENESS_PROBE_INTERVAL,
                                    ExtensionKeys.LIVENESS_PROBE_TIMEOUT,
                                    ExtensionKeys.LIVENESS_SUSPICION_TIME)
                            .anyMatch(key -> keys.find(key).isPresent());
            return this;
        } catch (IOException | ConfigurationException e) {
            throw new IllegalArgumentException(file + " cannot be used: " + e.getMessage(), e);
        }
    }

    /**
     * Admits only the members that a predicate accepts. A refused member sees this member join and leave.
     *
     * @param fits should return quickly, because membership changes wait for it
     */
    public ClusterBuilder admitting(Predicate<ClusterMember> fits) {
        admitted = fits;
        return this;
    }

    /** Listens at another address than the advertised one, such as {@code 0.0.0.0:7946} in a container. */
    public ClusterBuilder listeningAt(String hostAndPort) {
        address = address.listeningAt(hostAndPort);
        return this;
    }

    /** Sets the directory for data that survives a restart. The default is inside the identity's directory. */
    public ClusterBuilder storage(Path folder) {
        storage = folder;
        return this;
    }

    /** Sets the receiver of the member's metrics, such as a {@code MicrometerMeters}. */
    public ClusterBuilder meters(Meters target) {
        meters = target;
        return this;
    }

    /** Shares threads with other members in this process. The caller keeps the resources and closes them. */
    public ClusterBuilder resources(NodeResources shared) {
        resources = shared;
        return this;
    }

    /**
     * Starts the member.
     *
     * @return a future that completes when the member listens, even if it has found no other member yet
     * @throws IllegalArgumentException if a certificate or the address cannot be used, or the settings contradict each other
     */
    public CompletableFuture<Cluster> start() {
        NodeOptions options = options();
        MemberSettings chosen = settings();
        try {
            PrivateFiles.createFolder(options.storage());
            options.storage().getFileSystem().provider().checkAccess(options.storage(), AccessMode.WRITE);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(new UncheckedIOException(
                    "the storage directory is not writable: " + Printable.reason(e)
                            + "; choose another one with ClusterBuilder.storage(...)",
                    e));
        }
        NodeResources threads = resources == null ? NodeResources.create() : resources;
        Cluster cluster = new Cluster(this, options, chosen, threads, meters, resources == null);
        CompletableFuture<Cluster> started = cluster.member()
                .start()
                .whenComplete((done, failure) -> {
                    if (failure != null) {
                        cluster.close();
                    }
                })
                .thenApply(done -> cluster);
        return Callbacks.handOver(started, Cluster::close);
    }

    /** A cluster's members send few alive messages, so the certificate in each costs little. */
    MemberSettings settings() {
        MemberSettings chosen =
                settings == null ? MemberSettings.of(address.advertised().toString()) : settings;
        if (pace != null && settingsChooseDetection) {
            throw new IllegalArgumentException(
                    "both pace(...) and the file of settings(...) configure the failure detection; remove the call of pace, or the file's keys below peer.gossip.liveness");
        }
        SettingValues values =
                chosen.values().with(MembershipKeys.PUBLISH_CERT_PERIOD, Duration.ofNanos(Long.MAX_VALUE));
        FailureDetection detection = pace == null ? chosen.discovery().detection() : FailureDetection.swim(pace);
        return new MemberSettings(new DiscoveryConfig(values, detection), chosen.writers());
    }

    /** Takes the member's signing key from outside its MSP directory, such as from an HSM. */
    public ClusterBuilder keys(KeySource source) {
        keys = source;
        return this;
    }

    /** The certificates as they are now. */
    NodeOptions options() {

        return NodeOptions.embedded(
                        identity.resolve("msp"),
                        new MspId(label),
                        address.advertised().toString(),
                        storageDirectory(),
                        keys)
                .withTls(identity.resolve("tls"), true)
                .listeningAt(address.bound().toString());
    }

    private Path storageDirectory() {
        return storage == null ? identity.resolve("storage").resolve(label) : storage;
    }

    MemberAddress address() {
        return address;
    }
}
