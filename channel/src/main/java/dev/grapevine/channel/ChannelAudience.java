package dev.grapevine.channel;

import dev.grapevine.channel.spread.Audience;
import dev.grapevine.channel.spread.BlockName;
import dev.grapevine.channel.spread.SpreadTuning;
import dev.grapevine.channel.store.BlockStore;
import dev.grapevine.comm.Transfer;
import dev.grapevine.crypto.BlockEntrance;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.discovery.NodePorts;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Extensions;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.extension.Extension;
import dev.grapevine.proto.extension.Route;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The audience of one channel's blocks: the peers, their heights, and the blocks held for them. */
record ChannelAudience(
        NodePorts ports,
        ChannelId channel,
        ChannelView view,
        StateInfoPublisher own,
        SupplyRoles roles,
        StateInfoIntake heights,
        BlockStore blocks,
        BlockEntrance entrance)
        implements Audience {
    @Override
    public PkiId self() {
        return ports.self().pkiId();
    }

    @Override
    public List<NetworkMember> capable() {
        return view.zones().own().capable();
    }

    @Override
    public List<NetworkMember> plain() {
        return view.zones().own().plain();
    }

    @Override
    public boolean pulls(PkiId peer) {
        return roles.hasReliableStream(peer);
    }

    @Override
    public boolean mayGoToPlain(long number) {
        return view.goAudience().mayHave(number);
    }

    @Override
    public Route.ForGoPeers instructionFor(long number) {
        return view.goAudience().instructionFor(number);
    }

    @Override
    public void instructed(long number, Route route) {
        view.goAudience().instructed(number, route);
    }

    @Override
    public boolean isAlive(PkiId peer) {
        return ports.membership().isAlive(peer);
    }

    @Override
    public boolean isLinked(PkiId peer) {
        return ports.comm().connection(peer).isPresent();
    }

    @Override
    public boolean isBroken(PkiId peer) {
        return ports.comm().isBroken(peer);
    }

    @Override
    public List<PkiId> neighbours() {
        return ports.membership().neighbours();
    }

    @Override
    public long heightOf(PkiId peer) {
        return view.heightOf(peer);
    }

    @Override
    public void heard(PkiId peer, long height) {
        // Nearer blocks are pushed or held by many; asking for them, too, would fetch them twice when there is much to
        // send.
        if (isAhead(height, SpreadTuning.HELD)) {
            heights.heard(peer, height, isAhead(height, SpreadTuning.AHEAD));
        }
    }

    private boolean isAhead(long height, int blocks) {
        return Long.compareUnsigned(height, own.height() + blocks) >= 0;
    }

    @Override
    public long height() {
        return own.height();
    }

    @Override
    public long limit() {
        return entrance.gossipLimit();
    }

    @Override
    public boolean isRequested(long number) {
        return entrance.isRequested(number) || (pulls(self()) && entrance.awaitsFromOrderer(number));
    }

    @Override
    public Optional<SignedGossipMessage> held(BlockName block) {
        boolean same = blocks.sighting(block.number(), block.headerHash()) == BlockStore.Sighting.SEEN;
        return same ? blocks.get(block.number()) : Optional.empty();
    }

    @Override
    public void send(SignedGossipMessage message, PkiId peer) {
        ports.membership().lookup(peer).ifPresent(member -> ports.comm().send(message, member.remotePeer()));
    }

    @Override
    public Transfer transfer(SignedGossipMessage message, PkiId peer) {
        return ports.membership()
                .lookup(peer)
                .map(member -> ports.comm().transfer(message, member.remotePeer()))
                .orElse(() -> true);
    }

    @Override
    public OptionalLong progressAt(PkiId peer) {
        return ports.membership().progressAt(peer);
    }

    @Override
    public Optional<Duration> roundTripTo(PkiId peer) {
        return ports.membership().roundTripTo(peer);
    }

    @Override
    public boolean hasCarriedBulk(PkiId peer) {
        return ports.comm().hasCarriedBulk(peer);
    }

    @Override
    public boolean isBusy(PkiId peer) {
        return ports.comm().isWithinMessage(peer) || ports.comm().isReceivingSlowly(peer);
    }

    @Override
    public void send(Extension extension, PkiId peer) {
        send(Extensions.message(extension, channel), peer);
    }
}
