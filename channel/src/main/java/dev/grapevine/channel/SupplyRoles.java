package dev.grapevine.channel;

import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.discovery.NodePorts;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Extensions;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Timestamp;
import dev.grapevine.proto.extension.Extension;
import dev.grapevine.proto.extension.RoleWithdrawal;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.hyperledger.fabric.protos.gossip.StateInfo;

/**
 * Announces this peer's {@link SupplyRole} in a channel, and reads the roles of other peers. A peer without the
 * extensions does neither.
 *
 * <p>Other peers ignore a role that a peer announced before its last restart. A supplier whose HSM is down cannot sign
 * the state info that gives up its role, so it sends the unsigned message {@code RoleWithdrawal} every second instead.
 */
public final class SupplyRoles {
    private final NodePorts ports;
    private final ChannelId channel;
    private final ChannelView view;
    private final StateInfoCache cache;
    private final StateInfoPublisher own;
    private final Map<PkiId, Timestamp> withdrawn = new HashMap<>();

    SupplyRoles(NodePorts ports, ChannelId channel, ChannelView view, StateInfoCache cache, StateInfoPublisher own) {
        this.ports = ports;
        this.channel = channel;
        this.view = view;
        this.cache = cache;
        this.own = own;
    }

    /** Publishes a change at once. The caller repeats this, because a key in an HSM may fail to sign it, and an unsigned withdrawal may be lost. */
    public void announce(SupplyRole role, OrdererContact contact) {
        own.role(role, contact);
        if (!role.supplies()) {
            cache.of(ports.self().pkiId())
                    .filter(published ->
                            SupplyRole.of(published.getProperties()).supplies())
                    .ifPresent(this::withdraw);
        }
    }

    /** Publishes a change of this peer's standing at once. */
    public void announce(Standing standing) {
        own.standing(standing);
    }

    public Optional<Standing> standingOf(PkiId peer) {
        return cache.of(peer)
                .flatMap(info -> Standing.of(info.getProperties())
                        .map(standing -> precedesRestart(peer, info) ? Standing.RESTARTED : standing));
    }

    private boolean precedesRestart(PkiId peer, StateInfo info) {
        return Long.compareUnsigned(
                        info.getTimestamp().getIncNum(), ports.membership().incarnationOf(peer))
                < 0;
    }

    private void withdraw(StateInfo published) {
        Extension notice = Extension.newBuilder()
                .setRoleWithdrawal(RoleWithdrawal.newBuilder()
                        .setIncarnation(published.getTimestamp().getIncNum())
                        .setSequence(published.getTimestamp().getSeqNum()))
                .build();
        ports.comm()
                .send(
                        Extensions.message(notice, channel),
                        view.ownOrganisation().capable().stream()
                                .map(NetworkMember::remotePeer)
                                .toList());
    }

    /** Takes the notice of an eligible peer of our organisation. */
    void take(RoleWithdrawal notice, PkiId sender) {
        withdrawn.keySet().removeIf(peer -> !cache.contains(peer));
        withdrawn.put(sender, new Timestamp(notice.getIncarnation(), notice.getSequence()));
    }

    public SupplyRole of(PkiId peer) {
        return cache.of(peer)
                .filter(info -> view.isSpreading())
                .map(info -> read(peer, info))
                .orElse(SupplyRole.UNKNOWN);
    }

    /** Returns whether a peer, which may be this one, announces a stream that it does not doubt. */
    public boolean hasReliableStream(PkiId peer) {
        return of(peer).supplies() && contactOf(peer) != OrdererContact.REACHED;
    }

    public OrdererContact contactOf(PkiId peer) {
        return cache.of(peer)
                .filter(info -> view.isSpreading())
                .map(info -> OrdererContact.of(info.getProperties()))
                .orElse(OrdererContact.UNSTATED);
    }

    /** State info outlives a restart of its peer, which may return without the channel. A role from before a restart therefore does not count. */
    private SupplyRole read(PkiId peer, StateInfo info) {
        SupplyRole role = SupplyRole.of(info.getProperties());
        if (!role.supplies()) {
            return role;
        }
        Timestamp time = Timestamp.of(info.getTimestamp());
        if (precedesRestart(peer, info)) {
            return SupplyRole.FOLLOWING;
        }
        Timestamp until = withdrawn.get(peer);
        return until == null || time.isNewerThan(until) ? role : SupplyRole.UNABLE;
    }
}
