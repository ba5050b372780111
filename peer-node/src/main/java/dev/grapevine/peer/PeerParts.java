package dev.grapevine.peer;

import dev.grapevine.base.settings.LedgerKeys;
import dev.grapevine.base.settings.ServiceKeys;
import dev.grapevine.chaincode.endorse.EndorserMetrics;
import dev.grapevine.chaincode.hosting.ApplicationChaincodes;
import dev.grapevine.chaincode.hosting.HostedChaincodes;
import dev.grapevine.gossipservice.assembly.ChannelParts;
import dev.grapevine.gossipservice.assembly.Replication;
import dev.grapevine.gossipservice.health.ReadinessWatch;
import dev.grapevine.gossipservice.health.WarmUpHold;
import dev.grapevine.gossipservice.replication.PeerNode;
import dev.grapevine.ledger.archive.ArchiveAccess;
import dev.grapevine.ledger.backup.PeerBackup;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.migration.shadow.Adoption;
import dev.grapevine.migration.shadow.ShadowDirectory;
import dev.grapevine.migration.takeover.GoPeerLock;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.NodeRuntime;
import dev.grapevine.peer.config.ArchiveStores;
import dev.grapevine.peer.config.LedgerSettings;
import dev.grapevine.peer.maintenance.Maintenance;
import dev.grapevine.peer.setup.ChaincodeSetup;
import dev.grapevine.peer.setup.PeerSetup;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.services.ChannelAccess;
import dev.grapevine.services.admin.LedgerOperations;
import dev.grapevine.services.admin.LocalAdmin;
import dev.grapevine.services.admin.PeerAdmin;
import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The parts that a peer has and a plain member has not: ledgers, channels, and services for clients. */
final class PeerParts implements ChannelParts {
    /** The command that runs a peer knows its earlier revocations. An embedded peer has none. */
    volatile Supplier<Verdict<Boolean>> dropRevocations = () -> Verdict.rejected(
            "embedded",
            "an application runs this peer, or it is still starting; only 'node start' remembers revocations");

    /** How often channels are tried again that could not be opened. */
    private static final Duration OPENING = Duration.ofSeconds(10);

    /** How often the metrics of derived conditions are set. */
    private static final Duration METRICS = Duration.ofSeconds(5);

    private static final Logger log = LoggerFactory.getLogger(PeerParts.class);

    private final PeerOptions options;
    private final NodeResources resources;
    private final NodeRuntime<PeerParts> runtime;
    private final Replication replication;
    private final NodeChannels channels;

    private final HostedChaincodes chaincodes;
    private final Maintenance maintenance;
    private final LedgerOperations operations;
    private final PeerAdmin admin;
    private final PeerSetup setup;
    private final ReadinessWatch readiness;
    private final PeerFindings findings;
    private final List<ServerServiceDefinition> services;

    PeerParts(
            PeerOptions options,
            NodeResources resources,
            Meters meters,
            NodeRuntime<PeerParts> runtime,
            Supplier<Replication> gossipService,
            UnaryOperator<ApplicationChaincodes> decorator,
            PeerSetup.Remaining remaining)
            throws IOException {
        this.options = options;
        this.resources = resources;
        this.runtime = runtime;
        runtime.atEnd(GoPeerLock.take(options.nodeOptions().storage())::close);
        if (options.get(LedgerKeys.CACHE_MEBIBYTES) > 0) {
            RocksTables.configureCache((long) options.get(LedgerKeys.CACHE_MEBIBYTES) << 20);
        }
        adoptShadow(options);
        Optional<ArchiveAccess> archive = ArchiveStores.open(options.settings()).map(ArchiveAccess::of);
        archive.ifPresent(opened -> runtime.atEnd(opened::close));
        LedgerDirectory ledgers = LedgerDirectory.open(
                LedgerFile.rootIn(options.nodeOptions().storage()),
                options.loaded().snapshots(),
                archive,
                meters);
        runtime.atEnd(ledgers::close);
        replication = gossipService.get();
        PeerNode node = replication.node();
        ChannelAccess access = new ChannelAccess(
                replication.trust().crypto(),
                Clock.systemUTC(),
                options.nodeOptions().identity().serialized());
        resources.clientObserver().ifPresent(observer -> access.onRefusedIdentity(observer::identityRefused));
        ChannelWiring wiring = new ChannelWiring(
                ledgers,
                options.loaded().validation(resources.workers()),
                replication,
                options,
                access,
                runtime.loop(),
                resources);
        channels = new NodeChannels(wiring, options, resources.control());
        runtime.atEnd(channels::close);

        PeerServices forClients = new PeerServices(
                options, resources, runtime, node, channels, access, meters, new EndorserMetrics(meters));
        chaincodes = forClients.chaincodes();
        ChaincodeSetup packages = new ChaincodeSetup(
                remaining.chaincodes() ? options.get(ServiceKeys.SETUP_CHAINCODES) : List.of(),
                options.nodeOptions().storage(),
                chaincodes.installer(),
                runtime.loop(),
                resources.control());
        setup = new PeerSetup(
                options.loaded(),
                remaining,
                channels.open(),
                channels.takeover(),
                channels,
                packages,
                resources.control());
        readiness = new ReadinessWatch(
                node,
                options.get(ServiceKeys.READINESS_IGNORE_CHANNELS),
                setup::isInFirstCatchUp,
                new WarmUpHold(
                        System::nanoTime,
                        () -> !chaincodes.installer().packages().ids().isEmpty()));
        findings = new PeerFindings(
                options, runtime.loop(), resources.services(), replication, channels.open(), chaincodes);
        LoopReports reports = new LoopReports(
                node, runtime.calls(), options.nodeOptions().identity().mspId());
        maintenance = new Maintenance(options.loaded(), ledgers, channels, reports, reports::addressesOfPeers, meters);
        operations = new LedgerOperations(maintenance, resources.control());
        runtime.atEnd(operations::close);
        admin = new LocalAdmin(
                channels.open(), channels, reports, chaincodes::statuses, operations, resources.services());
        services = forClients.all(
                decorator.apply(chaincodes),
                admin,
                replication.transport().tlsCertificateHash(),
                readiness.warmUp()::release);
    }

    private static void adoptShadow(PeerOptions options) throws IOException {
        Path storage = options.nodeOptions().storage();
        Optional<Path> shadow = options.get(LedgerKeys.SHADOW_DIR);
        if (shadow.isPresent()) {
            new Adoption(
                            new ShadowDirectory(shadow.get()),
                            storage,
                            LedgerSettings.stateDatabase(options.settings()),
                            options.nodeOptions().identity().mspId())
                    .run();
        }
    }

    @Override
    public Replication replication() {
        return replication;
    }

    @Override
    public List<ChannelId> channelIds() {
        return channels.open().names();
    }

    CompletableFuture<Void> drain() {
        Duration delay = channels.open().names().isEmpty() ? Duration.ZERO : options.get(ServiceKeys.SHUTDOWN_DELAY);
        return runtime.drain(delay, options.get(ServiceKeys.SHUTDOWN_TIMEOUT));
    }

    Maintenance maintenance() {
        return maintenance;
    }

    PeerSetup setup() {
        return setup;
    }

    ReadinessWatch readiness() {
        return readiness;
    }

    PeerAdmin admin() {
        return admin;
    }

    NodeChannels channels() {
        return channels;
    }

    @Override
    public List<ServerServiceDefinition> services() {
        return services;
    }

    @Override
    public void open() throws IOException {
        PeerBackup.noteOrganisation(options.nodeOptions().storage(), member().organisation());
        channels.openAll();
        setup.open(channels.takeover().ledgers().joined());
    }

    @Override
    public void begin() {
        runtime.atEnd(channels::freeze);
        runtime.loop().execute(findings::start);
        runtime.atEnd(runtime.loop().every(METRICS, channels.open().lifecycles()::publish)::cancel);
        runtime.loop().every(OPENING, channels::openMissing);
        maintenance.begin(runtime.loop(), resources.control(), operations);
        chaincodes.begin();
        setup.begin(member(), runtime.loop());
        runtime.atEnd(setup::stop);
        runtime.loop().execute(readiness::announceStart);
        runtime.loop().every(HostedChaincodes.REVIEW, chaincodes::review);
        log.info(
                "Opened channels: {}",
                channels.open().names().isEmpty() ? "none yet" : channels.open().names());
    }

    @Override
    public List<HealthFinding> findings() {
        return findings.with(Stream.of(setup.findings(member()), maintenance.findings())
                .flatMap(List::stream)
                .toList());
    }

    @Override
    public List<HealthFinding> weigh(List<HealthFinding> all) {
        List<HealthFinding> weighed = readiness.weigh(all);
        if (readiness.isReady()) {
            setup.served();
        }
        return weighed;
    }

    @Override
    public CompletableFuture<Void> refreshFindings() {
        return findings.refresh();
    }
}
