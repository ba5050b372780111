package dev.grapevine.channel;

import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.api.PublicApi;
import java.util.List;
import org.hyperledger.fabric.protos.gossip.Chaincode;

/**
 * A live peer of a channel, as it describes itself.
 *
 * @param ledgerHeight the number of blocks that the peer claims to have. It is unsigned and unverified
 * @param firstBlock the number of the peer's first stored block. A Go peer always has 0 here
 * @param chaincodes the committed chaincodes that are installed on the peer
 */
@PublicApi
public record ChannelPeer(
        NetworkMember member, MspId organisation, long ledgerHeight, long firstBlock, List<Chaincode> chaincodes) {
    public ChannelPeer {
        chaincodes = List.copyOf(chaincodes);
    }

    public PkiId pkiId() {
        return member.pkiId();
    }
}
