package dev.grapevine.peer;

import dev.grapevine.base.Printable;
import dev.grapevine.base.settings.ServiceKeys;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.chaincode.definition.ChaincodeListing;
import dev.grapevine.chaincode.definition.ChaincodeParameters;
import dev.grapevine.chaincode.definition.StoredDefinition;
import dev.grapevine.chaincode.hosting.HostedChaincodes;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.gossipservice.assembly.Replication;
import dev.grapevine.gossipservice.replication.PeerNode;
import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.ledger.endorsement.Satisfiability;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.pvtstore.ChannelPrivateData;
import dev.grapevine.ledger.pvtstore.PrivateRemedies;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.admin.ChaincodeStatus;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import dev.grapevine.proto.health.Severity;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.ServedChannels;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.gossip.Chaincode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects the findings of a peer's channels and chaincodes. */
final class PeerFindings {
    private static final Logger log = LoggerFactory.getLogger(PeerFindings.class);

    /** How often the findings that need the disk are updated. */
    private static final Duration REFRESH = Duration.ofSeconds(5);

    private static final Set<String> OF_DEFINITIONS =
            Set.of(Problem.CHAINCODE_NOT_APPROVED.label(), Problem.POLICY_UNSATISFIABLE.label());

    private final Scheduler loop;
    private final Executor services;
    private final Replication replication;
    private final ServedChannels channels;
    private final HostedChaincodes chaincodes;

    /** The channels that the peer only replicates. */
    private final List<String> ignored;

    private volatile Map<ChannelId, List<HealthFinding>> cached = Map.of();
    private CompletableFuture<Void> refreshing = CompletableFuture.completedFuture(null);

    PeerFindings(
            PeerOptions options,
            Scheduler loop,
            Executor services,
            Replication replication,
            ServedChannels channels,
            HostedChaincodes chaincodes) {
        this.loop = loop;
        this.services = services;
        this.replication = replication;
        this.channels = channels;
        this.chaincodes = chaincodes;
        this.ignored = options.get(ServiceKeys.READINESS_IGNORE_CHANNELS);
    }

    /** Watches from now on until the loop ends. On the loop. */
    void start() {
        replication.watch();
        loop.every(REFRESH, () -> {
            CompletableFuture<Void> unused = refresh();
        });
    }

    /** Returns the present findings, and those of other parts. On the loop. */
    List<HealthFinding> with(List<HealthFinding> others) {
        List<HealthFinding> ofGossip = replication.findings();

        List<HealthFinding> findings = new ArrayList<>();
        channels.lifecycles().conditions().forEach(active -> active.toFinding().ifPresent(findings::add));
        findings.addAll(ofGossip);
        // The cache outlasts a channel that has been left, whose findings would bring back its metrics.
        for (ChannelId open : channels.names()) {
            cached.getOrDefault(open, List.of()).stream()
                    .filter(finding -> !mayBeOutdated(finding, ofGossip))
                    .forEach(finding -> withOtherPeers(finding).ifPresent(findings::add));
        }
        findings.addAll(others);
        return findings.stream().map(this::unlessIgnored).toList();
    }

    /** A peer that catches up passes through old definitions and configurations, whose faults may have been repaired long ago. */
    static boolean mayBeOutdated(HealthFinding finding, List<HealthFinding> others) {
        return OF_DEFINITIONS.contains(finding.name())
                && others.stream()
                        .anyMatch(other -> other.name().equals(Problem.CATCHING_UP.label())
                                && other.channel().equals(finding.channel()));
    }

    /** A peer need not have every package, because its gateway calls another peer of the organisation. That peer may be offline. */
    private Optional<HealthFinding> withOtherPeers(HealthFinding finding) {
        if (!finding.name().equals(Problem.CHAINCODE_NOT_INSTALLED.label())) {
            return Optional.of(finding);
        }
        PeerNode node = replication.node();
        ChannelId id = new ChannelId(finding.channel());
        if (node.channel(id).stream()
                .flatMap(channel -> channel.peers().stream())
                .filter(peer -> peer.organisation().equals(node.organisation()))
                .anyMatch(peer -> includes(peer.chaincodes(), finding))) {
            return Optional.empty();
        }
        String offline = node.departures().all().stream()
                .filter(gone -> gone.organisation().equals(node.organisation()))
                .filter(gone -> includes(gone.announcedIn(id).getChaincodesList(), finding))
                .map(gone -> Printable.of(gone.name()))
                .sorted()
                .collect(Collectors.joining(", "));
        return Optional.of(
                offline.isEmpty()
                        ? finding
                        : Problem.ENDORSERS_OFFLINE.in(
                                id,
                                finding.component(),
                                unendorsed(id, "the peers that have its package are offline: " + offline)));
    }

    private static boolean includes(List<Chaincode> announced, HealthFinding finding) {
        return announced.stream()
                .anyMatch(chaincode -> component(chaincode.getName()).equals(finding.component()));
    }

    private static String unendorsed(ChannelId channel, String cause) {
        return "in channel " + channel + " cannot be endorsed by this organisation, because " + cause;
    }

    private static String component(String chaincode) {
        return "chaincode " + chaincode;
    }

    /** A channel that is only replicated need not be validated. A rollback blocks the proposals of all channels, so it is never ignored. */
    private HealthFinding unlessIgnored(HealthFinding finding) {
        if (!ignored.contains(finding.channel()) || finding.name().equals(Condition.ROLLED_BACK.label())) {
            return finding;
        }
        return finding.tolerated(
                finding.name().equals(Condition.VALIDATION_STOPPED.label()) ? Severity.NOTE : finding.severity());
    }

    /** Updates the findings that need the disk. The earlier ones stay if the threads are busy. */
    synchronized CompletableFuture<Void> refresh() {
        if (refreshing.isDone()) {
            refreshing = CompletableFuture.completedFuture(channels)
                    .thenAcceptAsync(
                            open -> cached =
                                    open.all().stream().collect(Collectors.toMap(ServedChannel::id, this::read)),
                            services);
        }
        return refreshing.copy().orTimeout(1, TimeUnit.SECONDS).exceptionally(busy -> null);
    }

    private List<HealthFinding> read(ServedChannel channel) {
        ChannelId id = channel.id();
        List<HealthFinding> findings = new ArrayList<>();
        findings.addAll(check(id, "chaincodes", () -> ofChaincodes(id, channel.config())));
        channel.ledger()
                .privateData()
                .ifPresent(data -> findings.addAll(check(id, "private data", () -> ofPrivateData(id, data))));
        channel.ledger()
                .senderDifference()
                .ifPresent(first -> findings.add(Problem.SENDER_RESULTS_DIFFER.in(
                        id, "has other validation results than the sender of " + first)));
        return findings;
    }

    /** Returns the findings of a source, or its failure as a finding. */
    static List<HealthFinding> check(ChannelId channel, String subject, Supplier<List<HealthFinding>> source) {
        try {
            return source.get();
        } catch (NoStateException e) {
            // The channel has been left, or has a condition that says why it has no state.
            return List.of();
        } catch (RuntimeException e) {
            log.debug("Cannot read the findings of a channel: channel={}", channel, e);
            return List.of(
                    Problem.CHECK_FAILED.in(channel, "cannot check its " + subject + ": " + Printable.reason(e)));
        }
    }

    private static List<HealthFinding> ofPrivateData(ChannelId channel, ChannelPrivateData privateData) {
        PrivateRemedies data = privateData.remedies();
        List<HealthFinding> findings = new ArrayList<>();
        privateData
                .erasure()
                .remainingCopy()
                .ifPresent(cause -> findings.add(Problem.ERASURE_BLOCKED.in(
                        channel, "has not erased its purged or expired data, because " + cause)));
        data.refusedReads()
                .forEach((collection, cause) -> findings.add(Problem.PRIVATE_READS_REFUSED.in(
                        channel,
                        "collection " + collection.collection().toStringUtf8() + " of "
                                + collection.namespace().toStringUtf8(),
                        "in channel " + channel + " cannot be read completely, because " + cause)));
        data.refusedWrite()
                .ifPresent(write -> findings.add(Problem.TRANSIENT_STORE_FULL.in(
                        channel, "has had no room in its transient store for " + write)));
        return findings;
    }

    private List<HealthFinding> ofChaincodes(ChannelId channel, ChannelConfig config) {
        List<HealthFinding> findings = new ArrayList<>();
        chaincodes
                .statuses(channel)
                .forEach(status -> ofChaincode(channel, status).ifPresent(findings::add));
        ChaincodeListing listing = chaincodes.listing(channel);
        for (String name : listing.uninstalled()) {
            findings.add(Problem.CHAINCODE_NOT_INSTALLED.in(
                    channel, component(name), unendorsed(channel, "none of its live peers has the approved package")));
        }
        for (StoredDefinition definition : listing.unapproved()) {
            String cause = replication.node().organisation()
                    + " has not approved the committed definition, which has sequence " + definition.sequence();
            findings.add(Problem.CHAINCODE_NOT_APPROVED.in(
                    channel, component(definition.name()), unendorsed(channel, cause)));
        }
        for (StoredDefinition definition : listing.endorsed()) {
            ChaincodeParameters parameters = definition.parameters();
            List<String> obstacles = new Satisfiability(config)
                    .obstacles(parameters.validation().getValidationParameter(), parameters.collections());
            if (!obstacles.isEmpty()) {
                findings.add(Problem.POLICY_UNSATISFIABLE.in(
                        channel,
                        component(definition.name()),
                        "in channel " + channel + ": " + String.join("; ", obstacles)));
            }
        }
        return findings;
    }

    private static Optional<HealthFinding> ofChaincode(ChannelId channel, ChaincodeStatus status) {
        String name = component(status.getName());
        String place = "in channel " + channel;
        String id = ". Its package id is " + status.getPackageId();
        if (!status.getFault().isEmpty()) {
            return Optional.of(Problem.CHAINCODE_FAILING.in(channel, name, place + ": " + status.getFault() + id));
        }
        if (status.getInvalidIndexesCount() > 0) {
            String errors = String.join("; ", status.getInvalidIndexesList());
            return Optional.of(Problem.INDEXES_INVALID.in(
                    channel, name, place + " has invalid index definitions, which are skipped: " + errors + id));
        }
        return status.getConnected()
                ? Optional.empty()
                : Optional.of(Problem.CHAINCODE_STARTING.in(channel, name, place + " is " + status.getPhase() + id));
    }
}
