package dev.grapevine.services.endorser;

import dev.grapevine.chaincode.endorse.Answer;
import dev.grapevine.chaincode.proposal.ProposalException;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.crypto.SigningIdentity;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.services.AccessControl;
import dev.grapevine.services.ChannelAdministration;
import dev.grapevine.services.ServedChannels;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.gossip.Chaincode;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.Response;
import org.hyperledger.fabric.protos.peer.SignedProposal;

/** {@code protos.Endorser}: the way to the system chaincodes, and to the chaincodes of applications. */
public final class EndorserService extends EndorserGrpc.EndorserImplBase {
    private final ServedChannels channels;
    private final AccessControl access;
    private final Map<String, SystemChaincode> system;
    private final ApplicationChaincodes applications;
    private final SigningIdentity self;

    /** @param self signs the answers of system chaincodes */
    public EndorserService(
            ServedChannels channels,
            ChannelAdministration administration,
            AccessControl access,
            SigningIdentity self,
            ApplicationChaincodes applications) {
        this.channels = channels;
        this.access = access;
        this.self = self;
        this.applications = applications;
        this.system = Map.of(
                ConfigurationChaincode.NAME, new ConfigurationChaincode(channels, administration, access),
                QueryChaincode.NAME, new QueryChaincode(channels, access),
                StateChaincode.NAME, new StateChaincode(channels, access));
    }

    /** Whether a chaincode is part of this peer and can always be invoked. */
    public boolean isBuiltIn(String chaincode) {
        return system.containsKey(chaincode);
    }

    /** The other chaincodes that can be invoked here in a channel. */
    public List<Chaincode> applications(ChannelId channel) {
        return applications.in(channel);
    }

    /** Who signs. */
    public SigningIdentity self() {
        return self;
    }

    @Override
    public void processProposal(SignedProposal signed, StreamObserver<ProposalResponse> client) {
        UnpackedProposal proposal;
        try {
            proposal = UnpackedProposal.unpack(signed);
        } catch (ProposalException malformed) {
            client.onError(
                    Status.UNKNOWN.withDescription(malformed.getMessage()).asRuntimeException());
            return;
        }
        CompletableFuture<ProposalResponse> unused = process(proposal).whenComplete((response, failure) -> {
            if (failure == null) {
                client.onNext(response);
                client.onCompleted();
            } else {
                client.onError(Status.fromThrowable(failure).asRuntimeException());
            }
        });
    }

    /** Answers a proposal; fails with a {@link StatusRuntimeException} where Fabric ends the call with an error. */
    public CompletableFuture<ProposalResponse> process(UnpackedProposal proposal) {
        SystemChaincode chaincode = system.get(proposal.chaincode());
        if (chaincode == null) {
            return applications.endorse(proposal);
        }
        try {
            proposal.requireGoodHeader();
            return CompletableFuture.completedFuture(invoke(chaincode, proposal));
        } catch (ProposalException malformed) {
            return CompletableFuture.failedFuture(Status.INVALID_ARGUMENT
                    .withDescription(malformed.getMessage())
                    .asRuntimeException());
        } catch (StatusRuntimeException refusal) {
            return CompletableFuture.failedFuture(refusal);
        }
    }

    /** As Fabric's peers do, signs what was asked in a channel and has succeeded: clients with an SDK check that of mere queries, too. */
    private ProposalResponse invoke(SystemChaincode chaincode, UnpackedProposal proposal) {
        if (proposal.channel().isEmpty()) {
            requireOwnOrganisation(proposal);
        }
        Response response = proposal.channel().isEmpty()
                        || channels.find(proposal.channel()).isPresent()
                ? chaincode.invoke(proposal)
                : SystemChaincode.error("channel '" + proposal.channel() + "' not found");
        return response.getStatus() == SystemChaincode.OK
                ? Answer.ofSystemChaincode(proposal, response).signedBy(self)
                : ProposalResponse.newBuilder().setResponse(response).build();
    }

    /** A proposal that names no channel in its header must come from our own organisation, whatever it asks for. */
    private void requireOwnOrganisation(UnpackedProposal proposal) {
        access.checkLocal(AccessControl.LocalRole.MEMBER, proposal.creator()).ifPresent(stranger -> {
            throw Status.PERMISSION_DENIED
                    .withDescription("error validating proposal: access denied: channel [] creator is not of this"
                            + " peer's organisation: " + stranger.detail())
                    .asRuntimeException();
        });
    }
}
