package dev.grapevine.chaincode.hosting;

import dev.grapevine.chaincode.endorse.Purpose;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.proto.ChannelId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.gossip.Chaincode;
import org.hyperledger.fabric.protos.peer.ProposalResponse;

/** The chaincodes of applications that run on this peer, and {@code _lifecycle}, which defines them. Safe from any thread. */
public interface ApplicationChaincodes {

    /** The chaincodes that can be invoked here in a channel, as other peers are told of them. */
    List<Chaincode> in(ChannelId channel);

    /** Has a proposal carried out; fails with a {@link io.grpc.StatusRuntimeException}. May begin on the caller's thread. */
    CompletableFuture<ProposalResponse> process(UnpackedProposal proposal, Purpose purpose);
}
