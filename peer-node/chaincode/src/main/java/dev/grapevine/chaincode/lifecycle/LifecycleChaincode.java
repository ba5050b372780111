package dev.grapevine.chaincode.lifecycle;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Charge;
import dev.grapevine.chaincode.conversation.Protocol;
import dev.grapevine.chaincode.install.Installer;
import dev.grapevine.chaincode.proposal.Access;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.simulator.RetryLaterException;
import dev.grapevine.ledger.simulator.Simulator;
import dev.grapevine.proto.BoundedParser;
import dev.grapevine.proto.Rejection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.hyperledger.fabric.protos.peer.Response;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.GetInstalledChaincodePackageArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.InstallChaincodeArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryApprovedChaincodeDefinitionArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryApprovedChaincodeDefinitionsArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryChaincodeDefinitionArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryChaincodeDefinitionsArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryInstalledChaincodeArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryInstalledChaincodesArgs;
import org.jspecify.annotations.Nullable;

/** The functions of {@code _lifecycle}, and who may call them. Each function takes one message and returns one message. */
public final class LifecycleChaincode {
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final int ERROR = 500;

    private record Function<T extends Message>(
            boolean forAdministrators,
            T arguments,
            BiFunction<LifecycleCall, T, CompletableFuture<? extends Message>> action) {
        CompletableFuture<? extends Message> run(LifecycleCall call, ByteString serialised)
                throws InvalidProtocolBufferException {
            // A definition with hundreds of collections is dense. The function that reads it completes at once.
            try (Charge objects = Account.CHAINCODE.quota().open(LifecycleChaincode.class)) {
                return action.apply(call, BoundedParser.parse(serialised, arguments, objects::tryAdd));
            }
        }
    }

    private static final ApproveChaincodeDefinitionForMyOrgArgs DEFINITION =
            ApproveChaincodeDefinitionForMyOrgArgs.getDefaultInstance();

    private static final String APPROVED_DEFINITIONS = "QueryApprovedChaincodeDefinitions";

    private static final Map<String, Function<?>> FUNCTIONS = Map.ofEntries(
            Map.entry(
                    "InstallChaincode",
                    new Function<>(
                            true,
                            InstallChaincodeArgs.getDefaultInstance(),
                            (call, arguments) -> packages(call).install(arguments, call.spooled()))),
            local(
                    "QueryInstalledChaincodes",
                    QueryInstalledChaincodesArgs.getDefaultInstance(),
                    (call, arguments) -> packages(call).queryAll()),
            local(
                    "QueryInstalledChaincode",
                    QueryInstalledChaincodeArgs.getDefaultInstance(),
                    (call, arguments) -> packages(call).query(arguments)),
            local(
                    "GetInstalledChaincodePackage",
                    GetInstalledChaincodePackageArgs.getDefaultInstance(),
                    (call, arguments) -> packages(call).get(arguments)),
            local(
                    "ApproveChaincodeDefinitionForMyOrg",
                    DEFINITION,
                    (call, arguments) -> new ApprovalFunctions(call).approve(arguments)),
            local(
                    "QueryApprovedChaincodeDefinition",
                    QueryApprovedChaincodeDefinitionArgs.getDefaultInstance(),
                    (call, arguments) -> new ApprovalFunctions(call).query(arguments)),
            local(
                    APPROVED_DEFINITIONS,
                    QueryApprovedChaincodeDefinitionsArgs.getDefaultInstance(),
                    (call, arguments) -> new ApprovalFunctions(call).queryAll()),
            open(
                    "CheckCommitReadiness",
                    DEFINITION,
                    (call, arguments) -> new CommitFunctions(call).checkReadiness(arguments)),
            open(
                    "CommitChaincodeDefinition",
                    DEFINITION,
                    (call, arguments) -> new CommitFunctions(call).commit(arguments)),
            open(
                    "QueryChaincodeDefinition",
                    QueryChaincodeDefinitionArgs.getDefaultInstance(),
                    (call, arguments) -> new CommitFunctions(call).query(arguments)),
            open(
                    "QueryChaincodeDefinitions",
                    QueryChaincodeDefinitionsArgs.getDefaultInstance(),
                    (call, arguments) -> new CommitFunctions(call).queryAll()));

    private final LifecycleCall.Peer peer;
    private final Access access;

    /**
     * @param mspId the organisation of this peer
     * @param protocol whose answers are given where releases differ
     */
    public LifecycleChaincode(
            String mspId, Protocol protocol, Installer installer, ChannelDefinitions definitions, Access access) {
        this.peer = new LifecycleCall.Peer(mspId, protocol, installer, definitions);
        this.access = access;
    }

    private static <T extends Message> Map.Entry<String, Function<?>> local(
            String name, T arguments, BiFunction<LifecycleCall, T, Message> action) {
        return Map.entry(name, new Function<>(true, arguments, action.andThen(CompletableFuture::completedFuture)));
    }

    private static <T extends Message> Map.Entry<String, Function<?>> open(
            String name, T arguments, BiFunction<LifecycleCall, T, Message> action) {
        return Map.entry(name, new Function<>(false, arguments, action.andThen(CompletableFuture::completedFuture)));
    }

    private static PackageFunctions packages(LifecycleCall call) {
        return new PackageFunctions(call.peer().installer(), call.peer().definitions());
    }

    /**
     * Answers a call. Only an installation completes later, and on another thread.
     *
     * @param proposal whose creator must have the right to call
     * @param arguments the name of the function and its argument
     * @param channel the channel in which it is called, and what it reads and writes there; null for the peer as a whole
     * @throws RetryLaterException if an approval that the call reads is still being pulled from another peer
     */
    public CompletableFuture<Response> call(
            UnpackedProposal proposal,
            List<ByteString> arguments,
            @Nullable ChannelConfig channel,
            @Nullable Simulator simulator) {
        if (arguments.size() != 2) {
            return no(ERROR, "lifecycle scc operations require exactly two arguments but received " + arguments.size());
        }
        String name = arguments.get(0).toStringUtf8();
        if (channel != null && !channel.application().capabilities().hasValidationOf20()) {
            return no(
                    ERROR,
                    "cannot use new lifecycle for channel '" + channel.channel().name()
                            + "' as it does not have the required capabilities enabled");
        }
        Optional<String> refusal =
                refusal(name, proposal, channel == null ? "" : channel.channel().name());
        if (refusal.isPresent()) {
            return no(ERROR, "Failed to authorize invocation due to failed ACL check: " + refusal.get());
        }
        try {
            return Objects.requireNonNull(FUNCTIONS.get(name))
                    .run(new LifecycleCall(peer, channel, simulator, proposal.spooled()), arguments.get(1))
                    .thenApply(result -> Response.newBuilder()
                            .setStatus(OK)
                            .setPayload(result.toByteString())
                            .build())
                    .exceptionallyCompose(failure -> failed(name, EndorsementException.text(failure)));
        } catch (CommitFunctions.NotDefinedException e) {
            return no(NOT_FOUND, String.valueOf(e.getMessage()));
        } catch (InvalidProtocolBufferException e) {
            return failed(name, "could not decode input arg for *lifecycle.Invocation." + name + ": " + e.getMessage());
        } catch (RetryLaterException e) {
            throw e;
        } catch (EndorsementException e) {
            return failed(name, e.text());
        }
    }

    /** @param channel in which the function is called; for a call by a chaincode that may be another channel than the proposal's */
    private Optional<String> refusal(String name, UnpackedProposal proposal, String channel) {
        Function<?> function = FUNCTIONS.get(name);
        if (function == null || (name.equals(APPROVED_DEFINITIONS) && peer.protocol() == Protocol.V2_5)) {
            return Optional.of("Unmapped policy for _lifecycle/" + name);
        }
        return (function.forAdministrators()
                        ? access.checkLocalAdmin(proposal.creator())
                        : access.checkRight(
                                channel,
                                "_lifecycle/" + name,
                                proposal.creator().identity()))
                .filter(why -> !(name.startsWith("Query") && access.isThisPeer(proposal.creator())))
                .map(Rejection::detail);
    }

    private static CompletableFuture<Response> failed(String name, String why) {
        return no(ERROR, "failed to invoke backing implementation of '" + name + "': " + why);
    }

    private static CompletableFuture<Response> no(int status, String message) {
        return CompletableFuture.completedFuture(
                Response.newBuilder().setStatus(status).setMessage(message).build());
    }
}
