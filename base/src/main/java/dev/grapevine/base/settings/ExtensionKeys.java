package dev.grapevine.base.settings;

import java.time.Duration;
import java.util.List;

/** Declares the keys of Grapevine's protocol extensions. */
public final class ExtensionKeys {
    public static final Section SECTION = new Section("Protocol extensions");

    public static final Key<Boolean> EXTENSIONS = SECTION.flag("peer.gossip.extensions", true)
            .added(
                    "Enables Grapevine's [protocol extensions](../internals/protocol.md). Without them the peer gossips like a"
                            + " Go peer.");

    public static final Key<Boolean> COMPRESS_BLOCKS = SECTION.flag("peer.gossip.compressBlocks", true)
            .added("Sends blocks [compressed](../internals/protocol.md#compressed-blocks) to Grapevine peers. The peer "
                    + "accepts compressed blocks in any case.");

    public static final Key<Boolean> SHARED_DATA_ENABLED = SECTION.flag("peer.gossip.sharedData.enabled", true)
            .added("Takes part in [shared data](../embed/cluster.md#shared-data).");

    public static final Key<List<String>> SHARED_DATA_WRITERS = SECTION.list("peer.gossip.sharedData.writers")
            .trait(Key.Trait.PROTECTION)
            .added("Write policies for shared data, such as `map/routes OR('Org1MSP.admin','Org2MSP.peer')`."
                    + " Must be equal on all members.");

    public static final Key<String> LIVENESS_DETECTOR = SECTION.word("peer.gossip.liveness.detector", "swim")
            .added("Failure detector among Grapevine peers: `swim`, `phi` or `timeout`. Must be equal on all "
                    + "peers.");

    public static final Key<String> LIVENESS_PRESET =
            SECTION.word("peer.gossip.liveness.preset", "lan").added("SWIM timing: `lan`, `wan` or `local`.");

    public static final Key<Duration> LIVENESS_PROBE_INTERVAL = SECTION.duration(
                    "peer.gossip.liveness.probeInterval", "0s")
            .trait(Key.Trait.MAY_BE_ZERO)
            .added("Time between two SWIM probes. With 0 the preset decides.");

    public static final Key<Duration> LIVENESS_PROBE_TIMEOUT = SECTION.duration(
                    "peer.gossip.liveness.probeTimeout", "0s")
            .trait(Key.Trait.MAY_BE_ZERO)
            .added("Timeout of a SWIM probe, which must be shorter than the interval. With 0 the preset decides.");

    public static final Key<Duration> LIVENESS_SUSPICION_TIME = SECTION.duration(
                    "peer.gossip.liveness.suspicionTime", "0s")
            .trait(Key.Trait.MAY_BE_ZERO)
            .added(
                    "Minimum time that a suspected peer gets to respond; set it [above the longest pause](cluster.md#failure-detection). With 0 it is the preset's number of probe intervals.");

    public static final Key<Integer> LIVENESS_PHI_THRESHOLD = SECTION.count("peer.gossip.liveness.phiThreshold", 8)
            .added("Suspicion level at which `phi` declares a peer dead.");

    private ExtensionKeys() {}
}
