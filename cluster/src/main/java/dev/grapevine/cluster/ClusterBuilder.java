package dev.grapevine.cluster;

import dev.grapevine.crypto.msp.KeySource;
import dev.grapevine.discovery.DiscoveryConfig;
import dev.grapevine.discovery.FailureDetection;
import dev.grapevine.discovery.liveness.LivenessConfig;
import dev.grapevine.node.MemberSettings;
import dev.grapevine.node.NodeOptions;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.config.ConfigurationException;
import dev.grapevine.node.config.NodeConfiguration;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes a member of a cluster, and starts it. */
public final class ClusterBuilder {
    private static final Pattern LABEL = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,63}");

    private final Path identity;
    private final String address;
    private String listenAddress;
    private String label = Cluster.LABEL;
    private @Nullable Path storage;
    private KeySource keys = KeySource.MSP_DIRECTORY;
    private @Nullable MemberSettings settings;
    private List<Endpoint> seeds = List.of();
    private LivenessConfig pace = LivenessConfig.lan();
    private Meters meters = Meters.NONE;
    private @Nullable NodeResources resources;
    Map<String, String> properties = Map.of();
    Predicate<ClusterMember> admitted = any -> true;

    ClusterBuilder(Path identity, String address) {
        this.identity = identity;
        this.address = address;
        this.listenAddress = address;
    }

    /** Addresses of other members, {@code host:port}. Of a name all addresses are tried. The first member needs none. */
    public ClusterBuilder seeds(String... addresses) {
        seeds = Stream.of(addresses)
                .map(each -> Endpoint.parse(each)
                        .accepted()
                        .orElseThrow(() -> new IllegalArgumentException(
                                "'" + each + "' is not a valid seed address; it must be like 10.0.0.7:7946")))
                .toList();
        return this;
    }

    /** Sets the properties that others see at first. */
    public ClusterBuilder properties(Map<String, String> initial) {
        properties = Map.copyOf(initial);
        return this;
    }

    /** Keeps clusters apart that have certificates of one authority: members with different labels never meet. */
    public ClusterBuilder label(String name) {
        if (!LABEL.matcher(name).matches()) {
            throw new IllegalArgumentException("'" + name
                    + "' is not a valid label; it must consist of letters, digits, dots, hyphens and" + " underscores");
        }
        label = name;
        return this;
    }

    /** How soon failures are noticed: {@link LivenessConfig#lan()}, {@link LivenessConfig#wan()} or {@link LivenessConfig#local()}. */
    public ClusterBuilder pace(LivenessConfig chosen) {
        pace = chosen;
        return this;
    }

    /**
     * Reads intervals, the failure detector and who may write what from a file with the keys of Fabric's {@code core.yaml} below {@code peer.gossip}, in
     * place of {@link #pace}.
     *
     * @throws IllegalArgumentException if the file cannot be used, with all its faults
     */
    public ClusterBuilder settings(Path file) {
        try {
            settings = NodeConfiguration.readSettings(file, address);
            return this;
        } catch (IOException | ConfigurationException e) {
            throw new IllegalArgumentException(file + " cannot be used: " + e.getMessage(), e);
        }
    }

    /**
     * Takes for members only those that fit. Whoever does not sees this member come and go.
     *
     * @param fits runs on the member's own thread and must not wait
     */
    public ClusterBuilder admitting(Predicate<ClusterMember> fits) {
        admitted = fits;
        return this;
    }

    /** Where to listen, if not at the address at which others reach this member: {@code 0.0.0.0:7946} in a container. */
    public ClusterBuilder listeningAt(String hostAndPort) {
        listenAddress = hostAndPort;
        return this;
    }

    /** The folder for the member's state across restarts; by default in the folder of its identity. */
    public ClusterBuilder storage(Path folder) {
        storage = folder;
        return this;
    }

    /** Where it reports its numbers, a {@code PrometheusMeters} for example. */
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
     * @return done when others can reach it, whether there are any or not
     * @throws IllegalArgumentException if a certificate or the address cannot be used, saying why
     */
    public CompletableFuture<Cluster> start() {
        NodeOptions options = options();
        NodeResources threads = resources == null ? NodeResources.create() : resources;
        Cluster cluster = new Cluster(this, options, settings(), threads, meters, resources == null);
        return cluster.member()
                .start()
                .whenComplete((done, failure) -> {
                    if (failure != null) {
                        cluster.close();
                    }
                })
                .thenApply(done -> cluster);
    }

    private MemberSettings settings() {
        if (settings != null) {
            return settings;
        }
        MemberSettings usual = MemberSettings.of(address);
        DiscoveryConfig discovery = usual.discovery().withDetection(FailureDetection.swim(pace));
        return usual.withDiscovery(discovery);
    }

    /** Takes the key of the member's certificate from elsewhere than its MSP directory, such as from an HSM. */
    public ClusterBuilder keys(KeySource source) {
        keys = source;
        return this;
    }

    /** The certificates as they are now. */
    NodeOptions options() {
        Path folder = storage == null ? identity.resolve("storage").resolve(label) : storage;
        return NodeOptions.embedded(identity.resolve("msp"), new MspId(label), address, folder, keys)
                .withTls(identity.resolve("tls"), true)
                .listeningAt(listenAddress);
    }

    List<Endpoint> seeds() {
        return seeds;
    }
}
