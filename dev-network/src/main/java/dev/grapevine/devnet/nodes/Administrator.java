package dev.grapevine.devnet.nodes;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.grapevine.chaincode.deploy.ClientRequests;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.peer.ChaincodeEndorsedAction;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.Response;
import org.hyperledger.fabric.protos.peer.lifecycle.InstallChaincodeArgs;

/** Calls {@code _lifecycle} and contracts as the administrator of one organisation, within this process. */
final class Administrator {
    private static final int OK = 200;

    private final DevPeer peer;
    private final ClientRequests requests;

    Administrator(DevPeer peer) throws IOException {
        MemberFiles admin = peer.organisation().user(Organisation.ADMIN);
        this.peer = peer;
        this.requests = new ClientRequests(
                Outcomes.accepted(
                        admin.readIdentity(SignatureProvider.fastest()),
                        "cannot use the identity in " + admin.directory()),
                ByteString.EMPTY);
    }

    DevPeer peer() {
        return peer;
    }

    /** Returns the result of a query, or nothing if the peer does not have the requested item. */
    Optional<ByteString> query(String channel, String function, MessageLite arguments) throws IOException {
        Response response = send(peer, propose(channel, function, arguments), Purpose.EVALUATION)
                .getResponse();
        return response.getStatus() == OK ? Optional.of(response.getPayload()) : Optional.empty();
    }

    void install(ByteString packageFile) throws IOException {
        endorse(
                peer,
                propose(
                        "",
                        "InstallChaincode",
                        InstallChaincodeArgs.newBuilder()
                                .setChaincodeInstallPackage(packageFile)
                                .build()));
    }

    /** Returns a signed transaction with the endorsements of the given peers. */
    Envelope transaction(ChannelId channel, String function, MessageLite arguments, List<DevPeer> endorsers)
            throws IOException {
        return transaction(propose(channel.name(), function, arguments), endorsers);
    }

    /** Returns such a transaction of a contract. */
    Envelope call(ChannelId channel, String contract, ChaincodeInput input, List<DevPeer> endorsers)
            throws IOException {
        return transaction(propose(channel, contract, input), endorsers);
    }

    UnpackedProposal propose(ChannelId channel, String contract, ChaincodeInput input) {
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

    private UnpackedProposal propose(String channel, String function, MessageLite arguments) {
        return UnpackedProposal.unpack(requests.sign(
                requests.proposal(channel, DefinitionKeys.LIFECYCLE, function, arguments.toByteString())));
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
