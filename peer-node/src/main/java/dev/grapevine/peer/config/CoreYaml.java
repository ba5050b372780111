package dev.grapevine.peer.config;

import dev.grapevine.channel.GossipConfig;
import dev.grapevine.election.ElectionConfig;
import dev.grapevine.node.MemberSettings;
import dev.grapevine.node.config.ConfigurationException;
import dev.grapevine.node.config.KeyCatalogue;
import dev.grapevine.node.config.NodeConfiguration;
import dev.grapevine.node.config.Settings;
import dev.grapevine.peer.replication.PeerSettings;
import dev.grapevine.privdata.PrivateDataConfig;
import dev.grapevine.state.StateConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the configuration of a Fabric peer: the very {@code core.yaml} and environment that a Go peer would be started with. */
public final class CoreYaml {
    private static final Logger LOG = LoggerFactory.getLogger(CoreYaml.class);

    private CoreYaml() {}

    /**
     * Reads a file and the {@code CORE_…} variables over it, and says in the log what of it has no meaning here.
     *
     * @param file relative paths in it and in the environment are relative to its folder
     * @param environment normally {@link System#getenv()}
     * @throws IOException if the file cannot be read
     * @throws ConfigurationException if it cannot be used; the message has all faults at once
     */
    public static PeerConfiguration read(Path file, Map<String, String> environment)
            throws IOException, ConfigurationException {
        return read(file, Settings.read(file, environment), environment);
    }

    /**
     * Reads a configuration as {@link #read(Path, Map)} does, for a peer that stands in for a Go peer: absent keys have Fabric's defaults even
     * where Grapevine's differ.
     */
    public static PeerConfiguration readAsFabric(Path file, Map<String, String> environment)
            throws IOException, ConfigurationException {
        GoPeerSettings goPeer = GoPeerSettings.read(file, environment);
        goPeer.plugins().forEach(plugin -> LOG.warn("Ignoring a plugin, which Grapevine cannot load: {}", plugin));
        return read(file, goPeer.settings(), environment);
    }

    private static PeerConfiguration read(Path file, Settings settings, Map<String, String> environment)
            throws ConfigurationException {
        KeyCatalogue catalogue = KeyCatalogue.load();
        List<String> ignored = catalogue.ignored(settings.keys(), environment.keySet());
        List<String> unknown = catalogue.unknown(settings.keys(), environment.keySet());
        PeerConfiguration configuration = build(settings, ignored, unknown);
        settings.requireNoFaults();
        List<String> variables = settings.fromEnvironment();
        LOG.info(
                "Loaded configuration from {}{}",
                file,
                variables.isEmpty() ? "" : ", overridden by the environment: " + String.join(" ", variables));
        if (!ignored.isEmpty()) {
            LOG.info("Ignoring configuration keys that have no effect on this peer: {}", ignored);
        }
        return configuration;
    }

    /** Asks for every key there is. */
    static PeerConfiguration build(Settings settings, List<String> ignored, List<String> unknown) {
        NodeConfiguration node = NodeConfiguration.of(settings);
        GossipReader gossip = new GossipReader(settings);
        PeerSettings modules = new PeerSettings(
                node.settings().comm(),
                node.settings().discovery(),
                gossip.gossip(node.settings()),
                gossip.election(),
                gossip.state(),
                new DeliveryReader(settings).read(),
                node.settings().writers(),
                gossip.privateData());
        return new PeerConfiguration(
                node,
                modules,
                ServiceSettings.read(settings),
                ignored,
                unknown,
                settings.flag("peer.warmUp.enabled", true));
    }

    /** Reads what {@code peer.gossip} says of channels into the configurations of the modules it belongs to. */
    private record GossipReader(Settings settings) {
        private static final String GOSSIP = "peer.gossip.";
        private static final String STATE = GOSSIP + "state.";
        private static final String ELECTION = GOSSIP + "election.";
        private static final String PRIVATE_DATA = GOSSIP + "pvtData.";
        private static final String PRIVATE_STORE = "ledger.pvtdataStore.";

        ElectionConfig election() {
            ElectionConfig fabric = ElectionConfig.defaults();
            return settings.checked(
                    () -> new ElectionConfig(
                            settings.flag(GOSSIP + "useLeaderElection", fabric.useLeaderElection()),
                            settings.flag(GOSSIP + "orgLeader", fabric.orgLeader()),
                            settings.duration(ELECTION + "startupGracePeriod", fabric.startupGracePeriod()),
                            settings.duration(ELECTION + "membershipSampleInterval", fabric.membershipSampleInterval()),
                            settings.duration(ELECTION + "leaderAliveThreshold", fabric.leaderAliveThreshold()),
                            settings.duration(ELECTION + "leaderElectionDuration", fabric.leaderElectionDuration())),
                    () -> fabric);
        }

        GossipConfig gossip(MemberSettings member) {
            GossipConfig fabric = GossipConfig.defaults();
            return settings.checked(
                    () -> new GossipConfig(
                            member.push(),
                            member.pull(),
                            settings.duration(GOSSIP + "requestStateInfoInterval", fabric.requestStateInfoInterval()),
                            settings.duration(GOSSIP + "publishStateInfoInterval", fabric.publishStateInfoInterval()),
                            settings.duration(GOSSIP + "membershipTrackerInterval", fabric.membershipTrackerInterval()),
                            settings.duration(ELECTION + "leaderAliveThreshold", fabric.leaderAliveThreshold()),
                            settings.number(GOSSIP + "maxBlockCountToStore", fabric.maxBlockCountToStore(), 1)),
                    () -> fabric);
        }

        PrivateDataConfig privateData() {
            PrivateDataConfig fabric = PrivateDataConfig.defaults();
            boolean reconciles = settings.flag(PRIVATE_DATA + "reconciliationEnabled", fabric.reconciliationEnabled());
            // Fabric takes an absent threshold for zero. That shows only without reconciliation, which pulls at once
            // here.
            Duration threshold = reconciles ? fabric.pullRetryThreshold() : Duration.ZERO;
            return settings.checked(
                    () -> new PrivateDataConfig(
                            settings.flag(PRIVATE_DATA + "enabled", fabric.enabled()),
                            settings.number(
                                    PRIVATE_DATA + "transientstoreMaxBlockRetention",
                                    fabric.transientstoreMaxBlockRetention(),
                                    1),
                            settings.duration(PRIVATE_DATA + "pullRetryThreshold", threshold),
                            reconciles,
                            settings.number(PRIVATE_DATA + "reconcileBatchSize", fabric.reconcileBatchSize(), 1),
                            settings.duration(PRIVATE_DATA + "reconcileSleepInterval", fabric.reconcileSleepInterval()),
                            settings.duration(
                                    PRIVATE_STORE + "deprioritizedDataReconcilerInterval",
                                    fabric.deprioritizedDataReconcilerInterval()),
                            settings.flag(PRIVATE_STORE + "purgedKeyAuditLogging", fabric.purgedKeyAuditLogging()),
                            settings.flag(
                                    PRIVATE_DATA + "deliverImplicitCollectionsToAllReaders",
                                    fabric.deliverImplicitCollectionsToAllReaders())),
                    () -> fabric);
        }

        StateConfig state() {
            StateConfig fabric = StateConfig.defaults();
            return settings.checked(
                    () -> new StateConfig(
                            settings.flag(STATE + "enabled", fabric.enabled()),
                            settings.duration(STATE + "checkInterval", fabric.checkInterval()),
                            settings.duration(STATE + "responseTimeout", fabric.responseTimeout()),
                            settings.number(STATE + "batchSize", fabric.batchSize(), 1),
                            settings.number(STATE + "maxRetries", fabric.maxRetries(), 0),
                            settings.number(STATE + "blockBufferSize", fabric.blockBufferSize(), 1),
                            settings.number(STATE + "channelSize", fabric.channelSize(), 0),
                            settings.flag(GOSSIP + "nonBlockingCommitMode", fabric.nonBlockingCommitMode()),
                            settings.flag(STATE + "ordererFallback", fabric.ordererFallback())),
                    () -> fabric);
        }
    }
}
