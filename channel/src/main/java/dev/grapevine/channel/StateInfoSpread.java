package dev.grapevine.channel;

import dev.grapevine.discovery.Neighbourhood;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.discovery.NodePorts;
import dev.grapevine.discovery.PeerSelection;
import dev.grapevine.gossip.GossipNode;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;

/**
 * How state info travels. That of plain Fabric peers by Fabric's push, from peer to peer. That of those who share our extensions along the
 * neighbours if it says more than another height; a mere height goes to a few neighbours alone: a peer's traffic must not grow with the
 * number of those that commit blocks, each copy costs a signature check, and whoever lacks blocks needs some sources, not all. Plain peers
 * get everybody's from everybody.
 */
record StateInfoSpread(GossipNode node, NodePorts ports, ChannelView view, StateInfoCache cache) {
    /** Neighbours who hear of a height, drawn anew each time; so each peer hears of so many heights on the average. */
    private static final int HEARERS = 5;

    /** Whether a message that comes in goes on to others once it is in the cache; to be asked before it is. */
    boolean isForAll(SignedGossipMessage stateInfo) {
        return !isHeightOfExtended(stateInfo);
    }

    /** Whether all that a message says is another height of a peer that shares our extensions. */
    boolean isHeightOfExtended(SignedGossipMessage stateInfo) {
        return ports.isExtended(StateInfoCache.subject(stateInfo)) && cache.isOnlyHeight(stateInfo);
    }

    void passOn(SignedGossipMessage stateInfo, PkiId from) {
        node.push(stateInfo, from);
    }

    /** Stores and sends our own. */
    void publish(SignedGossipMessage own) {
        boolean onlyHeight = cache.isOnlyHeight(own);
        cache.add(own);
        Neighbourhood neighbourhood = ports.neighbourhood();
        boolean mostlyPlain = neighbourhood.isMostlyPlain();
        if (mostlyPlain || !onlyHeight) {
            node.push(own, null);
        }
        if (onlyHeight) {
            PeerSelection.pick(
                            ports.membership().neighbours(),
                            HEARERS,
                            view::isOfChannel,
                            ports.scheduler().random())
                    .forEach(peer -> ports.membership().lookup(peer).ifPresent(member -> tell(member, own)));
        }
        if (!mostlyPlain) {
            neighbourhood.toldDirectly(this::mayHearOfUs).forEach(member -> tell(member, own));
        }
    }

    /** Sends our own again to a few peers of this organisation. One that has missed it passes it on. */
    void remindSiblings() {
        cache.message(ports.self().pkiId())
                .ifPresent(own -> PeerSelection.pick(
                                ports.membership().extended(),
                                HEARERS,
                                member -> ports.isOwnOrganisation(member.pkiId()) && cache.contains(member.pkiId()),
                                ports.scheduler().random())
                        .forEach(member -> tell(member, own)));
    }

    private boolean mayHearOfUs(NetworkMember member) {
        return view.isOfChannel(member.pkiId())
                && (ports.membership().self().hasExternalEndpoint() || ports.isOwnOrganisation(member.pkiId()));
    }

    private void tell(NetworkMember member, SignedGossipMessage own) {
        ports.comm().send(own, member.remotePeer());
    }
}
