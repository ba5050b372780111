package dev.grapevine.devnet.nodes;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.grapevine.chaincode.deploy.ClientRequests;
import dev.grapevine.chaincode.deploy.LifecycleFunctions;
import dev.grapevine.chaincode.endorse.Purpose;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.devnet.support.Outcomes;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.services.gateway.PreparedTransaction;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.peer.ChaincodeEndorsedAction;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.Response;

/** Calls {@code _lifecycle} and contracts as the administrator of one organisation, within this process. */
final class Administrator implements LifecycleFunctions {
    private static final int OK = 200;

    private final Nodes nodes;
    private final ChannelId channel;
    private final DevPeer peer;
    private final ClientRequests requests;

    Administrator(Nodes nodes, ChannelId channel, DevPeer peer) throws IOException {
        MemberFiles admin = peer.organisation().user(Organisation.ADMIN);
        this.nodes = nodes;
        this.channel = channel;
        this.peer = peer;
        this.requests = new ClientRequests(
                Outcomes.accepted(
                        admin.readIdentity(SignatureProvider.fastest()),
                        "cannot use the identity in " + admin.directory()),
                ByteString.EMPTY);
    }

    @Override
    public String channel() {
        return channel.name();
    }

    @Override
    public String mspId() {
        return peer.organisation().mspId().name();
    }

    @Override
    public <T> T ask(String inChannel, String function, MessageLite arguments, Parser<T> result) {
        try {
            return result.parseFrom(endorse(peer, propose(inChannel, function, arguments))
                    .getResponse()
                    .getPayload());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public <T> Optional<T> ifAnswered(String function, MessageLite arguments, Parser<T> result) {
        try {
            Response response = send(peer, propose(channel(), function, arguments), Purpose.EVALUATION)
                    .getResponse();
            return response.getStatus() == OK ? Optional.of(result.parseFrom(response.getPayload())) : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** All peers of the organisations endorse. An approval is private data, which each of them then has at once. */
    @Override
    public void submit(String function, MessageLite arguments, List<String> organisations) {
        List<DevPeer> endorsers = nodes.members(channel).stream()
                .filter(each -> organisations.isEmpty()
                        || organisations.contains(each.organisation().mspId().name()))
                .toList();
        try {
            nodes.commit(channel, transaction(propose(channel(), function, arguments), endorsers));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a signed transaction of a contract with the endorsements of the given peers. */
    Envelope call(String contract, ChaincodeInput input, List<DevPeer> endorsers) throws IOException {
        return transaction(propose(contract, input), endorsers);
    }

    UnpackedProposal propose(String contract, ChaincodeInput input) {
        return UnpackedProposal.unpack(requests.sign(requests.proposal(channel.name(), contract, input, Map.of())));
    }

    private Envelope transaction(UnpackedProposal proposal, List<DevPeer> endorsers) throws IOException {
        ChaincodeEndorsedAction.Builder action = ChaincodeEndorsedAction.newBuilder();
        for (DevPeer endorser : endorsers) {
            ProposalResponse response = endorse(endorser, proposal);
            action.setProposalResponsePayload(response.getPayload()).addEndorsements(response.getEndorsement());
        }
        Envelope prepared = PreparedTransaction.of(proposal, action.build());
        return prepared.toBuilder()
                .setSignature(requests.identity().sign(prepared.getPayload()))
                .build();
    }

    private UnpackedProposal propose(String inChannel, String function, MessageLite arguments) {
        return UnpackedProposal.unpack(requests.sign(
                requests.proposal(inChannel, DefinitionKeys.LIFECYCLE, function, arguments.toByteString())));
    }

    private static ProposalResponse endorse(DevPeer endorser, UnpackedProposal proposal) throws IOException {
        ProposalResponse response = send(endorser, proposal, Purpose.ENDORSEMENT);
        if (response.getResponse().getStatus() != OK) {
            throw new IOException(response.getResponse()
                    .getMessage()
                    .replaceFirst("^failed to invoke backing implementation of '\\w+': ", ""));
        }
        return response;
    }

    private static ProposalResponse send(DevPeer endorser, UnpackedProposal proposal, Purpose purpose)
            throws IOException {
        // The peer limits a contract's time, unless the contract is being debugged.
        return proposal.chaincode().equals(DefinitionKeys.LIFECYCLE)
                ? Outcomes.await(endorser.chaincodes().process(proposal, purpose), proposal.function())
                : Outcomes.awaitUnlimited(endorser.process(proposal, purpose));
    }
}
