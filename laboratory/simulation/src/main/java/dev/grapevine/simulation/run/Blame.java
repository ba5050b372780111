package dev.grapevine.simulation.run;

import dev.grapevine.comm.ConnectionInfo;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.simulation.NetworkObserver;
import dev.grapevine.simulation.SimulatedNetwork;
import dev.grapevine.simulation.SimulatedPeer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The peers that honest peers blame: nobody honest may be among them. */
final class Blame implements NetworkObserver {
    /** The reasons that an honest peer's answer earns if it comes late, or twice. To drop it harms nobody. */
    private static final List<String> LATE = List.of("unknown-pull-nonce", "unrequested-item");

    private final SimulatedNetwork network;
    private final Map<String, Long> ofHonest = new TreeMap<>();
    private long ofByzantine;

    Blame(SimulatedNetwork network) {
        this.network = network;
    }

    @Override
    public void refused(SimulatedPeer by, Object whom, Rejection why) {
        if (whom instanceof ConnectionInfo connection) {
            refused(by, connection.pkiId(), why);
        } else if (whom instanceof PkiId id && !by.isByzantine() && !LATE.contains(why.reason())) {
            network.peer(id).ifPresent(blamed -> blame(blamed, why.reason()));
        }
    }

    private void blame(SimulatedPeer blamed, String reason) {
        if (blamed.isByzantine()) {
            ofByzantine++;
        } else {
            ofHonest.merge(reason, 1L, Long::sum);
        }
    }

    /** For each reason, how often an honest peer blamed an honest one for it. */
    List<String> violations() {
        return ofHonest.entrySet().stream()
                .map(entry -> "honest peers blamed honest ones " + entry.getValue() + " times: " + entry.getKey())
                .toList();
    }

    /** How often honest peers blamed Byzantine ones. */
    long ofByzantine() {
        return ofByzantine;
    }
}
