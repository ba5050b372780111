package dev.grapevine.services.gateway;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.Timeouts;
import dev.grapevine.chaincode.endorse.Answer;
import dev.grapevine.chaincode.endorse.Purpose;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.VisiblePeer;
import dev.grapevine.services.endorser.EndorserService;
import dev.grapevine.services.gateway.failover.CallTimes;
import dev.grapevine.services.gateway.failover.RemoteNode;
import io.grpc.Context;
import io.grpc.Metadata;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.hyperledger.fabric.protos.discovery.Peer;
import org.hyperledger.fabric.protos.peer.ProposalResponse;

/**
 * The endorser of this peer, which the gateway calls without a step over the network.
 *
 * @param node as clients are told of this peer
 * @param patience for one answer
 */
record LocalEndorser(EndorserService service, RemoteNode node, Duration patience) {

    static LocalEndorser of(EndorserService service, String address, Duration patience) {
        return new LocalEndorser(
                service, new RemoteNode(address, address, service.self().mspId(), List.of()), patience);
    }

    MspId organisation() {
        return node.organisation();
    }

    boolean is(VisiblePeer peer) {
        return peer.pkiId().equals(service.self().pkiId());
    }

    boolean runs(ChannelId channel, String chaincode) {
        return service.isBuiltIn(chaincode)
                || service.applications(channel).stream()
                        .anyMatch(here -> here.getName().equals(chaincode));
    }

    /** This peer with the chaincodes that it can run now; gossip hears of a change a moment later. */
    VisiblePeer in(ServedChannel channel) {
        return new VisiblePeer(
                new NetworkMember(service.self().pkiId(), node.address(), "", ByteString.EMPTY, 0),
                organisation(),
                channel.chain().height(),
                service.applications(channel.id()),
                Peer.newBuilder().setIdentity(service.self().serialized()).build());
    }

    /** Never fails; the answer says what went wrong. */
    CompletableFuture<EndorserAnswer> ask(UnpackedProposal proposal, Purpose purpose) {
        return CallTimes.measure("endorser", node.address(), () -> process(proposal, purpose));
    }

    private CompletableFuture<EndorserAnswer> process(UnpackedProposal proposal, Purpose purpose) {
        // The cancellation stops the proposal's queries.
        Context.CancellableContext call = Context.current().withCancellation();
        Context outside = call.attach();
        CompletableFuture<ProposalResponse> answer;
        try {
            answer = service.process(proposal, purpose);
        } finally {
            call.detach(outside);
        }
        return Timeouts.limit(answer.copy(), patience).handle((response, failure) -> {
            if (failure instanceof TimeoutException) {
                call.cancel(failure);
                return EndorserAnswer.of(node, late(proposal), failure, new Metadata());
            }
            return EndorserAnswer.of(node, response, failure, new Metadata());
        });
    }

    private static ProposalResponse late(UnpackedProposal proposal) {
        return Answer.refusal(
                        "chaincode " + proposal.chaincode()
                                + " has not answered within peer.gateway.endorsementTimeout; either it hangs, which its log may show, or this peer is overloaded")
                .unsigned();
    }
}
