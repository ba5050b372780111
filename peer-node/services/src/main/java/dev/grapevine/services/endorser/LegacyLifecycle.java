package dev.grapevine.services.endorser;

import static dev.grapevine.services.endorser.SystemChaincode.error;
import static dev.grapevine.services.endorser.SystemChaincode.success;

import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.services.AccessControl;
import dev.grapevine.services.AccessControl.LocalRole;
import dev.grapevine.services.RefusalTexts;
import dev.grapevine.services.ServedChannels;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.peer.ChaincodeQueryResponse;
import org.hyperledger.fabric.protos.peer.Response;

/**
 * LSCC, as on a Go peer of v2.5 that has no chaincode of the legacy lifecycle. This peer runs no such chaincode, but Hyperledger Explorer and
 * the SDKs of v1 and v2 ask for their list before they turn to {@code _lifecycle}.
 */
record LegacyLifecycle(ServedChannels channels, AccessControl access) implements SystemChaincode {
    static final String NAME = "lscc";

    private static final Response NO_CHAINCODES =
            success(ChaincodeQueryResponse.getDefaultInstance().toByteString());

    @Override
    public CompletableFuture<Response> invoke(UnpackedProposal proposal) {
        return CompletableFuture.completedFuture(answer(proposal));
    }

    private Response answer(UnpackedProposal proposal) {
        return switch (proposal.function()) {
            case "getchaincodes", "GetChaincodes" -> instantiated(proposal);
            case "getinstalledchaincodes", "GetInstalledChaincodes" ->
                access.checkLocal(LocalRole.ADMIN, proposal.creator())
                        .map(why -> error("access denied for [" + proposal.function() + "]: "
                                + RefusalTexts.ofLocalProposal(LocalRole.ADMIN, why)))
                        .orElse(NO_CHAINCODES);
            case "getid", "ChaincodeExists", "getdepspec", "GetDeploymentSpec", "getccdata", "GetChaincodeData" ->
                error("could not find chaincode with name '" + argument(proposal, 2) + "'");
            case "getcollectionsconfig", "GetCollectionsConfig" ->
                error("collections config not defined for chaincode " + argument(proposal, 1));
            case "deploy", "upgrade" ->
                error("Channel '" + argument(proposal, 1)
                        + "' has been migrated to the new lifecycle, LSCC is now read-only");
            default ->
                error("invalid function to lscc: " + proposal.function()
                        + "; this peer installs and defines chaincodes with _lifecycle only");
        };
    }

    private Response instantiated(UnpackedProposal proposal) {
        return channels.find(proposal.channel())
                .map(channel -> channel.authorise(NAME + "/GetInstantiatedChaincodes", proposal.creator())
                        .map(why -> error("access denied for [" + proposal.function() + "][" + proposal.channel()
                                + "]: " + why.detail()))
                        .orElse(NO_CHAINCODES))
                .orElseGet(() -> error(proposal.function() + " needs a channel, and the proposal names none"));
    }

    private static String argument(UnpackedProposal proposal, int index) {
        return index < proposal.arguments().size()
                ? proposal.arguments().get(index).toStringUtf8()
                : "";
    }
}
