package dev.grapevine.channel;

import dev.grapevine.discovery.Neighbourhood;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.discovery.NodePorts;
import dev.grapevine.discovery.PeerSelection;
import dev.grapevine.gossip.Dissemination;
import dev.grapevine.gossip.push.PushedMessage;
import dev.grapevine.proto.PkiId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.hyperledger.fabric.protos.gossip.StateInfo;

/**
 * Decides which peers get what of channels in a round of the push. Blocks and leadership messages stay within our organisation; state
 * info crosses it only where the peer it is about has an external endpoint. Receivers are random (of state info, neighbours where they
 * share our extensions); those of blocks are drawn once a round for each channel.
 */
record ChannelDissemination(NodePorts ports, Dissemination dissemination, ChannelRouter channels) {
    /** Begins a round of the push; the result sends one message of that round. */
    Consumer<PushedMessage> round() {
        Map<GossipChannel, List<NetworkMember>> drawn = new LinkedHashMap<>();
        return outgoing -> {
            switch (outgoing.message().type()) {
                case DATA_MSG ->
                    channelOf(outgoing).ifPresent(channel -> dissemination.sendToFirst(outgoing, draw(channel, drawn)));
                case LEADERSHIP_MSG ->
                    channelOf(outgoing)
                            .ifPresent(channel -> dissemination.sendToAll(
                                    outgoing, channel.view().electorate()));
                case STATE_INFO -> sendStateInfo(outgoing);
                default -> ports.drop("not-for-the-push");
            }
        };
    }

    private Optional<GossipChannel> channelOf(PushedMessage outgoing) {
        return channels.byName(outgoing.message().message().getChannel());
    }

    private List<NetworkMember> draw(GossipChannel channel, Map<GossipChannel, List<NetworkMember>> drawn) {
        return drawn.computeIfAbsent(
                channel,
                each -> PeerSelection.shuffle(
                        each.view().eligibleOwnOrganisation(), ports.scheduler().random()));
    }

    /**
     * State info of a peer with our extensions goes to neighbours only, unless some neighbours must not hear it and so could break the relay round
     * the ring.
     */
    private void sendStateInfo(PushedMessage outgoing) {
        Predicate<NetworkMember> receivers = receiversOfStateInfo(outgoing);
        Neighbourhood neighbourhood = ports.neighbourhood();
        boolean near = ports.isExtended(StateInfoCache.subject(outgoing.message()))
                && !neighbourhood.isMostlyPlain()
                && neighbourhood.isOpenTo(receivers);
        dissemination.sendToSome(
                outgoing,
                near ? neighbourhood.of(receivers) : ports.membership().alive(),
                receivers);
    }

    private Predicate<NetworkMember> receiversOfStateInfo(PushedMessage outgoing) {
        StateInfo info = outgoing.message().message().getStateInfo();
        PkiId subject = new PkiId(info.getPkiId());
        GossipChannel channel = channels.byMac(subject, info.getChannelMAC()).orElse(null);
        return channel == null || !ports.hasExternalEndpoint(subject)
                ? member -> ports.isOwnOrganisation(member.pkiId())
                : member -> channel.view().isOfChannel(member.pkiId());
    }
}
