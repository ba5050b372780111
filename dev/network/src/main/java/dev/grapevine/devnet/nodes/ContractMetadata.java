package dev.grapevine.devnet.nodes;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.endorse.Purpose;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.devnet.contract.RunningContract;
import dev.grapevine.devnet.support.Outcomes;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;
import org.hyperledger.fabric.protos.peer.Response;

/**
 * Asks a chaincode for the metadata that Fabric's contract APIs offer. The network neither prints nor checks this call.
 *
 * <p>The workbench gets a contract's functions from a separate process, so that the request changes no variable in the
 * endorsers' processes.
 */
public record ContractMetadata(Nodes nodes, List<RunningContract> contracts) {
    private static final ChaincodeInput REQUEST = ChaincodeInput.newBuilder()
            .addArgs(ByteString.copyFromUtf8("org.hyperledger.fabric:GetMetadata"))
            .build();

    public Response read(ChannelId channel, String chaincode) throws IOException {
        DevPeer peer = nodes.members(channel).get(0);
        UnpackedProposal proposal = new Administrator(nodes, channel, peer).propose(chaincode, REQUEST);
        Optional<RunningContract> own = contracts.stream()
                .filter(contract -> contract.spec().name().equals(chaincode))
                .findFirst();
        // A chaincode without a contract API may log an error, count the call or crash.
        return own.isPresent()
                ? own.get().callDetached(peer.self(), proposal)
                : Outcomes.await(peer.chaincodes().process(proposal, Purpose.EVALUATION), "the chaincode")
                        .getResponse();
    }
}
