package dev.grapevine.services.endorser;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.SigningIdentity;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import dev.grapevine.services.AccessControl;
import dev.grapevine.services.ServedChannels;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.hyperledger.fabric.protos.peer.ChaincodeAction;
import org.hyperledger.fabric.protos.peer.ChaincodeID;
import org.hyperledger.fabric.protos.peer.Endorsement;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.ProposalResponsePayload;
import org.hyperledger.fabric.protos.peer.Response;
import org.hyperledger.fabric.protos.peer.SignedProposal;

/** {@code protos.Endorser}: the way to the system chaincodes, and to those of applications. */
public final class EndorserService extends EndorserGrpc.EndorserImplBase {
    private final ServedChannels channels;
    private final AccessControl access;
    private final Map<String, SystemChaincode> chaincodes;
    private final Endorsements endorsements;
    private final ApplicationChaincodes applications;
    private final SigningIdentity self;

    /**
     * An endorser for system chaincodes only.
     *
     * @param self signs what is answered
     */
    public EndorserService(ServedChannels channels, AccessControl access, SigningIdentity self) {
        this(channels, access, self, ApplicationChaincodes.NONE);
    }

    /** @param applications all other chaincodes that run here */
    public EndorserService(
            ServedChannels channels, AccessControl access, SigningIdentity self, ApplicationChaincodes applications) {
        this.channels = channels;
        this.self = self;
        this.applications = applications;
        this.endorsements = new Endorsements(self);
        this.access = access;
        this.chaincodes = Map.of(
                ConfigurationChaincode.NAME, new ConfigurationChaincode(channels, access),
                QueryChaincode.NAME, new QueryChaincode(channels, access),
                StateChaincode.NAME, new StateChaincode(channels, access));
    }

    /** Whether a chaincode is part of this peer and can always be invoked. */
    public boolean runs(String chaincode) {
        return chaincodes.containsKey(chaincode);
    }

    /** The names of the other chaincodes that can be invoked here in a channel. */
    public Set<String> applications(String channel) {
        return applications.in(channel);
    }

    /** Who signs. */
    public SigningIdentity self() {
        return self;
    }

    @Override
    public void processProposal(SignedProposal signed, StreamObserver<ProposalResponse> client) {
        Verdict<Proposal> unpacked = Proposal.unpack(signed);
        boolean own = unpacked.accepted()
                .filter(proposal -> chaincodes.containsKey(proposal.chaincode()))
                .isPresent();
        if (!own && applications != ApplicationChaincodes.NONE) {
            endorse(signed, client);
            return;
        }
        if (!unpacked.isAccepted()) {
            client.onError(Status.INVALID_ARGUMENT
                    .withDescription(
                            "error validating proposal: " + unpacked.rejection().detail())
                    .asRuntimeException());
            return;
        }
        Proposal proposal = unpacked.value();
        Optional<Rejection> stranger = stranger(proposal);
        if (stranger.isPresent()) {
            client.onError(Status.PERMISSION_DENIED
                    .withDescription("error validating proposal: access denied: channel [] creator is not of this"
                            + " peer's organisation: " + stranger.get().detail())
                    .asRuntimeException());
            return;
        }
        try {
            client.onNext(endorsements.answer(proposal, response(proposal)));
            client.onCompleted();
        } catch (StatusRuntimeException unavailable) {
            client.onError(unavailable);
        }
    }

    private void endorse(SignedProposal signed, StreamObserver<ProposalResponse> client) {
        CompletableFuture<ProposalResponse> unused = applications
                .endorse(signed)
                .whenComplete((response, failure) -> {
                    if (failure == null) {
                        client.onNext(response);
                        client.onCompleted();
                    } else {
                        client.onError(failure instanceof CompletionException ? failure.getCause() : failure);
                    }
                });
    }

    /** A proposal that names no channel in its header must come from our own organisation, whatever it asks for. */
    private Optional<Rejection> stranger(Proposal proposal) {
        return proposal.channel().isEmpty()
                ? access.checkLocal(AccessControl.LocalRole.MEMBER, proposal.caller())
                : Optional.empty();
    }

    private Response response(Proposal proposal) {
        if (!proposal.channel().isEmpty() && channels.find(proposal.channel()).isEmpty()) {
            return SystemChaincode.error("channel '" + proposal.channel() + "' not found");
        }
        SystemChaincode chaincode = chaincodes.get(proposal.chaincode());
        return chaincode == null
                ? SystemChaincode.error("chaincode " + proposal.chaincode()
                        + " is not available: this peer replicates the ledger and runs no chaincode but cscc,"
                        + " qscc and grapevine")
                : chaincode.invoke(proposal);
    }

    /**
     * Endorses the answers of system chaincodes as Fabric's peers do: what was asked in a channel and answered with success is
     * signed, calls to the peer as a whole and errors are not. Clients with an SDK check it also of mere queries.
     */
    private record Endorsements(SigningIdentity self) {
        /** The version that all system chaincodes go by. */
        private static final String SYSTEM_CHAINCODE_VERSION = "syscc";

        ProposalResponse answer(Proposal proposal, Response response) {
            ProposalResponse.Builder answer = ProposalResponse.newBuilder().setResponse(response);
            if (proposal.channel().isEmpty() || response.getStatus() != SystemChaincode.OK) {
                return answer.build();
            }
            ByteString payload = payload(proposal, response);
            return answer.setVersion(1)
                    .setPayload(payload)
                    .setEndorsement(Endorsement.newBuilder()
                            .setEndorser(self.serialized())
                            .setSignature(self.sign(payload.concat(self.serialized()))))
                    .build();
        }

        /** Neither of our chaincodes touches any state or emits events, so results and events are empty. */
        private static ByteString payload(Proposal proposal, Response response) {
            ChaincodeAction action = ChaincodeAction.newBuilder()
                    .setResponse(response)
                    .setChaincodeId(ChaincodeID.newBuilder()
                            .setName(proposal.chaincode())
                            .setVersion(SYSTEM_CHAINCODE_VERSION))
                    .build();
            return ProposalResponsePayload.newBuilder()
                    .setProposalHash(proposal.hash())
                    .setExtension(action.toByteString())
                    .build()
                    .toByteString();
        }
    }
}
