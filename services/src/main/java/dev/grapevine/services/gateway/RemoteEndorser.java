package dev.grapevine.services.gateway;

import com.google.protobuf.ByteString;
import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.crypto.config.ApplicationSection;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hyperledger.fabric.protos.gossip.Chaincode;

/**
 * A peer that can be asked to run chaincodes.
 *
 * @param chaincodes names of those that it has announced
 */
record RemoteEndorser(PkiId pkiId, long height, Set<String> chaincodes, RemoteNode node) {
    /** Chaincodes that every peer of Fabric has and none announces. */
    private static final Set<String> ON_EVERY_PEER = Set.of("_lifecycle", "lscc", "cscc", "qscc");

    /**
     * Those of a channel, the highest first and equals in any order. Peers of Grapevine that announce no chaincode run none and are left out, as are
     * those that nobody can reach.
     */
    static List<RemoteEndorser> of(List<ChannelPeer> peers, ChannelConfig config) {
        Map<MspId, List<ByteString>> authorities = new HashMap<>();
        for (ApplicationSection.Organisation organisation :
                config.application().organisations().values()) {
            authorities.put(organisation.msp().id(), organisation.msp().tlsAuthorityPems());
        }
        List<RemoteEndorser> all = new ArrayList<>();
        for (ChannelPeer peer : peers) {
            String address = peer.member().preferredEndpoint();
            List<ByteString> roots = authorities.get(peer.organisation());
            if (roots != null
                    && !address.isEmpty()
                    && (!peer.member().isExtended() || !peer.chaincodes().isEmpty())) {
                all.add(new RemoteEndorser(
                        peer.pkiId(),
                        peer.ledgerHeight(),
                        Set.copyOf(peer.chaincodes().stream()
                                .map(Chaincode::getName)
                                .toList()),
                        new RemoteNode(address, address, peer.organisation(), roots)));
            }
        }
        Collections.shuffle(all);
        all.sort(Comparator.comparing(RemoteEndorser::height, Long::compareUnsigned)
                .reversed());
        return all;
    }

    /** Whether a chaincode is part of Fabric's peers. */
    static boolean isOnEveryPeer(String chaincode) {
        return ON_EVERY_PEER.contains(chaincode);
    }

    boolean runs(String chaincode) {
        return chaincodes.contains(chaincode) || isOnEveryPeer(chaincode);
    }
}
