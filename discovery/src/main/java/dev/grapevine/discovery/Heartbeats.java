package dev.grapevine.discovery;

import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Fabric's sign of life, for those who wait for it: plain Fabric peers, or everybody where failures are not noticed by probes.
 *
 * <p>Fabric gives a heartbeat to three random peers, and whoever hears it for the first time does the same. Peers that are judged by
 * probes do not pass heartbeats on, so where there are many of these each sends its own to the plain ones itself.
 *
 * <p>Go peers forward heartbeats to Grapevine peers too. A heartbeat's capability mark identifies the last change of its content, so the receiver
 * drops it without verifying its signature. It treats a forwarded height, or a block that is already in the tree, in the same way.
 */
record Heartbeats(
        NodePorts ports,
        BiConsumer<SignedGossipMessage, @Nullable PkiId> push,
        OwnAlive own,
        MembershipTable table,
        Neighbourhood neighbourhood) {
    void beat() {
        if (neighbourhood.isMostlyPlain()) {
            own.heartbeat().then(heartbeat -> push.accept(heartbeat, null));
        } else if (!table.plain().isEmpty()) {
            own.heartbeat().then(this::tellDirectly);
        }
    }

    private void tellDirectly(SignedGossipMessage heartbeat) {
        neighbourhood
                .toldDirectly(ports.disclosure().receiversOf(heartbeat))
                .forEach(peer ->
                        ports.comm().send(ports.disclosure().forReceiver(heartbeat, peer.pkiId()), peer.remotePeer()));
    }
}
