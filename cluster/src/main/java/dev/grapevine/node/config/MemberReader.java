package dev.grapevine.node.config;

import dev.grapevine.comm.CommConfig;
import dev.grapevine.comm.TransportConfig;
import dev.grapevine.data.WriteRules;
import dev.grapevine.discovery.DiscoveryConfig;
import dev.grapevine.discovery.FailureDetection;
import dev.grapevine.discovery.liveness.LivenessConfig;
import dev.grapevine.gossip.pull.PullConfig;
import dev.grapevine.gossip.push.PushConfig;
import dev.grapevine.node.MemberSettings;
import dev.grapevine.proto.Capability;
import java.time.Duration;

/** Reads what {@code peer.gossip} and its neighbours say of links, membership and gossip. */
record MemberReader(Settings settings) {
    private static final String GOSSIP = "peer.gossip.";
    private static final String DATA = GOSSIP + "sharedData.";
    private static final String LIVENESS = GOSSIP + "liveness.";

    /** Where nobody says otherwise, as in Fabric. */
    private static final int INTERVALS_TO_EXPIRE = 5;

    /** @param address what others are told where {@code peer.gossip.endpoint} is not set */
    MemberSettings read(String address) {
        return new MemberSettings(comm(), discovery(address), push(), pull(), writers());
    }

    private WriteRules writers() {
        return settings.checked(() -> WriteRules.parse(settings.list(DATA + "writers")), () -> WriteRules.NONE);
    }

    /** Whether this peer speaks Grapevine's extensions, and takes part in shared data. */
    private int revision(DiscoveryConfig usual) {
        boolean sharesData = settings.flag(DATA + "enabled", true);
        int spoken = sharesData ? usual.revision() : Capability.SHARED_DATA - 1;
        return settings.flag(GOSSIP + "extensions", usual.extensions()) ? spoken : 0;
    }

    private DiscoveryConfig discovery(String address) {
        DiscoveryConfig fabric = DiscoveryConfig.defaults(address);
        Duration alive = settings.duration(GOSSIP + "aliveTimeInterval", fabric.aliveTimeInterval());
        Duration expiration =
                settings.duration(GOSSIP + "aliveExpirationTimeout", alive.multipliedBy(INTERVALS_TO_EXPIRE));
        String endpoint = settings.text(GOSSIP + "endpoint", address);
        return settings.checked(
                () -> new DiscoveryConfig(
                        endpoint,
                        Addresses.external(settings, endpoint),
                        Addresses.bootstrap(settings),
                        alive,
                        expiration,
                        settings.duration(GOSSIP + "reconnectInterval", expiration),
                        settings.number(GOSSIP + "maxConnectionAttempts", fabric.maxConnectionAttempts(), 1),
                        settings.number(GOSSIP + "msgExpirationFactor", fabric.msgExpirationFactor(), 1),
                        settings.duration(GOSSIP + "publishCertPeriod", fabric.publishCertPeriod()),
                        settings.duration(GOSSIP + "pullInterval", fabric.pullInterval()),
                        settings.number(GOSSIP + "pullPeerNum", fabric.pullPeerNum(), 1),
                        revision(fabric),
                        detection()),
                () -> fabric);
    }

    /** These keys are not Fabric's. */
    private FailureDetection detection() {
        FailureDetection usual = FailureDetection.swim(LivenessConfig.lan());
        return new FailureDetection(
                FailureDetection.Kind.named(settings.word(LIVENESS + "detector", "swim")),
                LivenessConfig.preset(settings.word(LIVENESS + "preset", "lan")),
                settings.number(LIVENESS + "phiThreshold", (int) usual.phiThreshold(), 1));
    }

    /** Besides the section below {@code peer.gossip}, the sizes and keepalives of the port. */
    private CommConfig comm() {
        CommConfig fabric = CommConfig.defaults();
        return settings.checked(
                () -> new CommConfig(
                        settings.duration(GOSSIP + "dialTimeout", fabric.dialTimeout()),
                        settings.duration(GOSSIP + "connTimeout", fabric.connTimeout()),
                        settings.number(GOSSIP + "recvBuffSize", fabric.recvBuffSize(), 1),
                        settings.number(GOSSIP + "sendBuffSize", fabric.sendBuffSize(), 1),
                        settings.flag(GOSSIP + "extensions", fabric.extensions()),
                        transport(fabric.transport()),
                        settings.flag(GOSSIP + "compressBlocks", fabric.compressBlocks())),
                () -> fabric);
    }

    private TransportConfig transport(TransportConfig fabric) {
        return new TransportConfig(
                settings.size("peer.maxRecvMsgSize", fabric.maxMessageBytes()),
                settings.duration("peer.keepalive.client.interval", fabric.clientKeepAlive()),
                settings.duration("peer.keepalive.client.timeout", fabric.clientKeepAliveTimeout()),
                settings.duration("peer.keepalive.interval", fabric.serverKeepAlive()),
                settings.duration("peer.keepalive.timeout", fabric.serverKeepAliveTimeout()),
                settings.duration("peer.keepalive.minInterval", fabric.permittedKeepAlive()),
                settings.duration("peer.connectiontimeout", fabric.connectionTimeout()),
                settings.size("peer.limits.incompleteRequestBytes", fabric.incompleteRequestBytes()));
    }

    private PushConfig push() {
        PushConfig fabric = PushConfig.defaults();
        return settings.checked(
                () -> new PushConfig(
                        settings.duration(GOSSIP + "maxPropagationBurstLatency", fabric.maxBurstLatency()),
                        settings.number(GOSSIP + "maxPropagationBurstSize", fabric.maxBurstSize(), 1),
                        settings.number(GOSSIP + "propagateIterations", fabric.iterations(), 1),
                        settings.number(GOSSIP + "propagatePeerNum", fabric.peers(), 1)),
                () -> fabric);
    }

    private PullConfig pull() {
        PullConfig fabric = PullConfig.defaults();
        return settings.checked(
                () -> new PullConfig(
                        settings.duration(GOSSIP + "pullInterval", fabric.interval()),
                        settings.number(GOSSIP + "pullPeerNum", fabric.peers(), 1),
                        settings.duration(GOSSIP + "digestWaitTime", fabric.digestWait()),
                        settings.duration(GOSSIP + "requestWaitTime", fabric.requestWait()),
                        settings.duration(GOSSIP + "responseWaitTime", fabric.responseWait())),
                () -> fabric);
    }
}
