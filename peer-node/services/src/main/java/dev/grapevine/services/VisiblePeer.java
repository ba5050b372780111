package dev.grapevine.services;

import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.hyperledger.fabric.protos.discovery.Peer;
import org.hyperledger.fabric.protos.discovery.PeerMembershipResult;
import org.hyperledger.fabric.protos.discovery.Peers;
import org.hyperledger.fabric.protos.gossip.Chaincode;

/**
 * A peer that is alive and in a channel.
 *
 * @param height number of blocks that the peer claims to have, unsigned
 * @param chaincodes the chaincodes that the peer has announced, each with its sequence as version
 * @param signed the peer's identity and its signed messages, as service discovery hands them on
 * @param isUnready whether the peer has announced that it fails its readiness check, and not merely for a fault in another channel
 */
public record VisiblePeer(
        NetworkMember member,
        MspId organisation,
        long height,
        List<Chaincode> chaincodes,
        Peer signed,
        boolean isUnready) {
    /** Chaincodes that every peer of Fabric has, announced or not. */
    private static final Set<String> ON_EVERY_PEER = Set.of("_lifecycle", "lscc", "cscc", "qscc");

    /** Describes a peer that announces nothing about its readiness. */
    public VisiblePeer(NetworkMember member, MspId organisation, long height, List<Chaincode> chaincodes, Peer signed) {
        this(member, organisation, height, chaincodes, signed, false);
    }

    /** Whether a chaincode is part of Fabric's peers. */
    public static boolean isOnEveryPeer(String chaincode) {
        return ON_EVERY_PEER.contains(chaincode);
    }

    /** Peers by organisation, as service discovery answers. */
    public static PeerMembershipResult byOrganisation(List<VisiblePeer> peers) {
        Map<String, Peers.Builder> found = new TreeMap<>();
        peers.forEach(peer -> found.computeIfAbsent(peer.organisation().name(), first -> Peers.newBuilder())
                .addPeers(peer.signed()));
        PeerMembershipResult.Builder result = PeerMembershipResult.newBuilder();
        found.forEach((organisation, members) -> result.putPeersByOrg(organisation, members.build()));
        return result.build();
    }

    public PkiId pkiId() {
        return member.pkiId();
    }

    /** Where this node dials the peer; empty if the peer has told no address. */
    public String address() {
        return member.preferredEndpoint();
    }

    /** Whether the peer can be asked to run a chaincode, in whichever version. */
    public boolean runs(String chaincode) {
        return isOnEveryPeer(chaincode)
                || chaincodes.stream().anyMatch(announced -> announced.getName().equals(chaincode));
    }
}
