package dev.grapevine.channel;

import com.google.protobuf.ByteString;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.discovery.NodePorts;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.gossip.Properties;
import org.hyperledger.fabric.protos.gossip.StateInfo;
import org.jspecify.annotations.Nullable;

/** The members of a channel. A peer is eligible for its blocks once its identity is known and its state info is held. */
final class ChannelView {
    private final NodePorts ports;
    private final StateInfoCache stateInfo;
    private JoinMessage join;
    private final OutdatedStateInfo outdated;
    private final GoAudience goAudience = new GoAudience();
    private Lists lists = Lists.NONE;
    private @Nullable List<NetworkMember> listsOf;
    private long listsVersion;
    private ByteString ownMetadata = ByteString.EMPTY;
    private @Nullable PkiId lacking;
    private boolean hasSeenOwnOrganisation;

    ChannelView(NodePorts ports, JoinMessage join, StateInfoCache stateInfo) {
        this.ports = ports;
        this.join = join;
        this.stateInfo = stateInfo;
        this.outdated = new OutdatedStateInfo(ports, stateInfo);
    }

    /** Takes a newer configuration; false if it is outdated or empty, and so ignored. */
    boolean configure(JoinMessage newer) {
        boolean accepted =
                !newer.organisations().isEmpty() && Long.compareUnsigned(newer.sequence(), join.sequence()) >= 0;
        if (accepted) {
            join = newer;
            configurationApplied();
        }
        return accepted;
    }

    boolean hasOrganisation(MspId organisation) {
        return join.organisations().contains(organisation);
    }

    boolean isOfChannel(PkiId peer) {
        return ports.organisationOf(peer).filter(this::hasOrganisation).isPresent();
    }

    boolean isEligible(PkiId peer) {
        return isOfChannel(peer) && stateInfo.contains(peer);
    }

    /**
     * Lists of living peers, which are found anew only when membership or state info changed.
     *
     * @param organisations of those that take part, in the same order
     */
    private record Lists(
            List<NetworkMember> takingPart,
            List<MspId> organisations,
            List<NetworkMember> eligibleOwn,
            Zones.Group ownOrganisation,
            Zones zones) {
        static final Lists NONE = new Lists(List.of(), List.of(), List.of(), Zones.NONE.own(), Zones.NONE);
    }

    /** Living eligible peers of all organisations that have not left; the same list until somebody comes or goes. */
    List<NetworkMember> takingPart() {
        return lists().takingPart();
    }

    /** Whether there is a living member that is not eligible only because its state info is not here. */
    boolean lacksStateInfo() {
        // While many join, the one that was lacking a moment ago most likely still is.
        if (lacking == null || !ports.membership().isAlive(lacking) || !isLacking(lacking)) {
            lacking = ports.membership().alive().stream()
                    .map(NetworkMember::pkiId)
                    .filter(this::isLacking)
                    .findFirst()
                    .orElse(null);
        }
        return lacking != null;
    }

    private boolean isLacking(PkiId peer) {
        return !stateInfo.contains(peer) && isOfChannel(peer);
    }

    /** Whether we hold the state info of fewer than half of the living. */
    boolean isNew() {
        return 2 * stateInfo.size() < ports.membership().alive().size();
    }

    /** Living eligible peers of our own organisation: those that blocks are pushed to and pulled from. */
    List<NetworkMember> eligibleOwnOrganisation() {
        return lists().eligibleOwn();
    }

    Zones zones() {
        return lists().zones();
    }

    /** Living eligible peers of our own organisation that have not left. */
    Zones.Group ownOrganisation() {
        return lists().ownOrganisation();
    }

    /** Whether no other peer of our organisation has taken part since we joined. */
    boolean hasAlwaysBeenAlone() {
        return ownOrganisation().all().isEmpty() && !hasSeenOwnOrganisation;
    }

    @SuppressWarnings("ReferenceEquality")
    private Lists lists() {
        List<NetworkMember> alive = ports.membership().alive();
        ByteString metadata = ports.membership().self().metadata();
        if (alive != listsOf || stateInfo.version() != listsVersion || !metadata.equals(ownMetadata)) {
            ownMetadata = metadata;
            lists = find(alive);
            hasSeenOwnOrganisation |= !lists.ownOrganisation().all().isEmpty();
            listsOf = alive;
            listsVersion = stateInfo.version();
        }
        return lists;
    }

    /** To be told when other organisations are in the channel, or other identities good. */
    void configurationApplied() {
        listsOf = null;
    }

    private Lists find(List<NetworkMember> alive) {
        List<NetworkMember> eligible =
                alive.stream().filter(member -> isEligible(member.pkiId())).toList();
        List<NetworkMember> takingPart =
                eligible.stream().filter(member -> peer(member).isPresent()).toList();
        List<MspId> theirs = takingPart.stream()
                .map(member -> ports.organisationOf(member.pkiId()).orElseThrow())
                .toList();
        if (!hasOrganisation(ports.self().mspId())) {
            return new Lists(takingPart, theirs, List.of(), Zones.NONE.own(), Zones.NONE);
        }
        Zones.Group organisation = divide(own(takingPart));
        return new Lists(
                takingPart,
                theirs,
                own(eligible),
                organisation,
                Zones.of(ports.membership().self(), organisation, this::supportOf));
    }

    private Zones.Support supportOf(NetworkMember member) {
        return stateInfo
                .of(member.pkiId())
                .map(info -> Zones.Support.of(info.getProperties()))
                .orElse(Zones.Support.NONE);
    }

    private List<NetworkMember> own(List<NetworkMember> members) {
        return members.stream()
                .filter(member -> ports.isOwnOrganisation(member.pkiId()))
                .toList();
    }

    private Zones.Group divide(List<NetworkMember> all) {
        return Zones.Group.of(
                all.stream().filter(this::isSpreadTo).toList(),
                all.stream().filter(member -> !isSpreadTo(member)).toList());
    }

    private boolean isSpreadTo(NetworkMember member) {
        return ports.membership().sharesExtensions(member);
    }

    GoAudience goAudience() {
        return goAudience;
    }

    /** Whether a block may be pushed or offered to a peer of our organisation. */
    boolean mayHave(PkiId peer, long number) {
        return goAudience.mayHave(number) || ports.isExtended(peer);
    }

    /** The receivers of our leadership messages. */
    List<NetworkMember> electorate() {
        if (!goAudience.isPushedTo()) {
            return zones().own().capable();
        }
        return zones().areInForce() ? zones().own().all() : eligibleOwnOrganisation();
    }

    /** Whether we spread blocks among those that speak our extensions. */
    boolean isSpreading() {
        return ports.membership().self().isExtended();
    }

    /** The height a peer has announced; 0 if it has announced none. */
    long heightOf(PkiId peer) {
        return stateInfo.heightOf(peer);
    }

    /** Living eligible peers of all organisations that have not left. */
    List<ChannelPeer> peers() {
        Lists found = lists();
        List<ChannelPeer> peers = new ArrayList<>();
        for (int place = 0; place < found.takingPart().size(); place++) {
            describe(found.takingPart().get(place), found.organisations().get(place))
                    .ifPresent(peers::add);
        }
        return peers;
    }

    /** Those of {@link #peers()} that say to have more than so many blocks. */
    List<ChannelPeer> peersAbove(long height) {
        return stateInfo.mayBeAbove(height)
                ? peers().stream()
                        .filter(peer -> Long.compareUnsigned(peer.ledgerHeight(), height) > 0)
                        .toList()
                : List.of();
    }

    /** A living eligible peer that has not left. */
    Optional<ChannelPeer> peer(PkiId pkiId) {
        return ports.membership().isAlive(pkiId)
                ? ports.membership().lookup(pkiId).flatMap(this::peer)
                : Optional.empty();
    }

    private Optional<ChannelPeer> peer(NetworkMember member) {
        return ports.organisationOf(member.pkiId())
                .filter(this::hasOrganisation)
                .flatMap(organisation -> describe(member, organisation));
    }

    /** Returns the last properties of a live or dead peer; empty if it has left the channel or has restarted without it. */
    Optional<Properties> propertiesOf(PkiId peer) {
        return stateInfo
                .of(peer)
                .filter(info -> !outdated.includes(peer, info))
                .map(StateInfo::getProperties)
                .filter(StopMark::isMember);
    }

    /**
     * Drops the peers that have restarted without the channel. Such a peer never says that it has left, so its old state info counts for only another
     * 10 to 15 s.
     */
    void sweepRestarted() {
        if (outdated.sweep()) {
            listsOf = null;
        }
    }

    private Optional<ChannelPeer> describe(NetworkMember member, MspId organisation) {
        return propertiesOf(member.pkiId())
                .map(said -> new ChannelPeer(
                        member, organisation, heightOf(member.pkiId()), FirstBlock.of(said), said.getChaincodesList()));
    }
}
