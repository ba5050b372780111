package dev.grapevine.chaincode.endorse;

import static dev.grapevine.chaincode.OfflineEndorser.message;
import static dev.grapevine.chaincode.OfflineEndorser.proposal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Quota;
import dev.grapevine.chaincode.OfflineEndorser;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.comm.grpc.admission.CallCharge;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.proto.Rejection;
import io.grpc.Context;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.ChaincodeProposalPayload;
import org.hyperledger.fabric.protos.peer.ChaincodeSpec;
import org.hyperledger.fabric.protos.peer.GetStateMultiple;
import org.hyperledger.fabric.protos.peer.GetStateMultipleResult;
import org.hyperledger.fabric.protos.peer.Proposal;
import org.hyperledger.fabric.protos.peer.Response;
import org.hyperledger.fabric.protos.peer.SignedProposal;
import org.hyperledger.fabric.protos.peer.WriteBatchState;
import org.hyperledger.fabric.protos.peer.WriteRecord;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The densest proposals and shim requests are served, as long as the memory budget has room for them. */
class DenseRequestsTest {
    private static final int MANY = 20_000;
    private static final ByteString SHORT = ByteString.copyFromUtf8("1");
    private static final Response OK = Response.newBuilder().setStatus(200).build();

    private final OfflineEndorser peer = new OfflineEndorser(64 << 20);
    private final ChaincodeStream shop = peer.deploy("shop", "escc");

    @AfterEach
    void nothingIsHeld() {
        assertThat(peer.memory.used()).isZero();
    }

    private void say(ChaincodeMessage.Type type, MessageLite payload) {
        shop.receive(message("shop", type, payload));
        peer.work();
    }

    /** Returns the peer's response to the only request of a transaction. */
    private ChaincodeMessage responseTo(ChaincodeMessage.Type type, MessageLite request) {
        CompletableFuture<Answer> answer = peer.propose(proposal("shop"));
        say(type, request);
        say(ChaincodeMessage.Type.COMPLETED, OK);
        assertThat(answer.join().endorsed()).isTrue();
        return peer.said.get(1);
    }

    @Test
    void aProposalMayHaveManyShortArguments() throws InvalidProtocolBufferException {
        List<ByteString> arguments = Collections.nCopies(70_000, SHORT);

        CompletableFuture<Answer> answer = peer.propose(proposal("shop", arguments.toArray(ByteString[]::new)));
        say(ChaincodeMessage.Type.COMPLETED, OK);

        assertThat(ChaincodeInput.parseFrom(peer.said.get(0).getPayload()).getArgsList())
                .isEqualTo(arguments);
        assertThat(answer.join().endorsed()).isTrue();
    }

    @Test
    void aProposalMayHaveManyTransientFields() throws InvalidProtocolBufferException {
        SignedProposal plain = proposal("shop");
        Proposal proposal = Proposal.parseFrom(plain.getProposalBytes());
        ChaincodeProposalPayload.Builder payload =
                ChaincodeProposalPayload.parseFrom(proposal.getPayload()).toBuilder();
        IntStream.range(0, MANY).forEach(index -> payload.putTransientMap("k" + index, SHORT));
        SignedProposal dense = plain.toBuilder()
                .setProposalBytes(proposal.toBuilder()
                        .setPayload(payload.build().toByteString())
                        .build()
                        .toByteString())
                .build();

        assertThat(UnpackedProposal.unpack(dense).hasTransientData()).isTrue();
    }

    @Test
    void aWriteBatchMayHaveManyShortRecords() {
        WriteBatchState.Builder batch = WriteBatchState.newBuilder();
        for (int index = 0; index < MANY; index++) {
            batch.addRecBuilder().setKey("k" + index).setValue(SHORT).setType(WriteRecord.Type.PUT_STATE);
        }

        assertThat(responseTo(ChaincodeMessage.Type.WRITE_BATCH_STATE, batch.build())
                        .getType())
                .isEqualTo(ChaincodeMessage.Type.RESPONSE);
    }

    @Test
    void oneRequestMayReadManyShortKeys() throws InvalidProtocolBufferException {
        GetStateMultiple.Builder keys = GetStateMultiple.newBuilder();
        IntStream.range(0, MANY).forEach(index -> keys.addKeys("k" + index));

        ChaincodeMessage response = responseTo(ChaincodeMessage.Type.GET_STATE_MULTIPLE, keys.build());

        assertThat(response.getType()).isEqualTo(ChaincodeMessage.Type.RESPONSE);
        assertThat(GetStateMultipleResult.parseFrom(response.getPayload()).getValuesCount())
                .isEqualTo(MANY);
    }

    @Test
    void aChaincodeMayCallAnotherWithManyShortArguments() throws InvalidProtocolBufferException {
        ChaincodeStream bank = peer.deploy("bank", "escc");
        ChaincodeSpec.Builder call = ChaincodeSpec.newBuilder();
        call.getChaincodeIdBuilder().setName("bank");
        call.getInputBuilder().addAllArgs(Collections.nCopies(70_000, SHORT));

        CompletableFuture<Answer> answer = peer.propose(proposal("shop"));
        say(ChaincodeMessage.Type.INVOKE_CHAINCODE, call.build());
        bank.receive(message("shop", ChaincodeMessage.Type.COMPLETED, OK));
        peer.work();
        say(ChaincodeMessage.Type.COMPLETED, OK);

        assertThat(peer.said.get(1).getType()).isEqualTo(ChaincodeMessage.Type.TRANSACTION);
        assertThat(ChaincodeInput.parseFrom(peer.said.get(1).getPayload())).isEqualTo(call.getInput());
        assertThat(answer.join().endorsed()).isTrue();
    }

    @Test
    void aDefinitionMayHaveThousandsOfCollections() {
        var definition = ApproveChaincodeDefinitionForMyOrgArgs.newBuilder()
                .setName("bank")
                .setVersion("1")
                .setSequence(1);
        for (int index = 0; index < 2_000; index++) {
            definition
                    .getCollectionsBuilder()
                    .addConfigBuilder()
                    .getStaticCollectionConfigBuilder()
                    .setName("c" + index)
                    .getMemberOrgsPolicyBuilder()
                    .setSignaturePolicy(
                            SignaturePolicy.outOf(1, List.of(SignaturePolicy.role("Org1MSP", MSPRoleType.MEMBER))));
        }

        Answer answer = peer.propose(proposal(
                        "_lifecycle",
                        ByteString.copyFromUtf8("ApproveChaincodeDefinitionForMyOrg"),
                        definition.build().toByteString()))
                .join();

        assertThat(answer.response().getMessage()).isEmpty();
        assertThat(answer.endorsed()).isTrue();
    }

    @Test
    void aBatchThatDoesNotFitTheQuotaEndsItsTransaction() {
        WriteBatchState batch = WriteBatchState.newBuilder()
                .addAllRec(Collections.nCopies(2_000_000, WriteRecord.getDefaultInstance()))
                .build();

        CompletableFuture<Answer> answer = peer.propose(proposal("shop"));
        say(ChaincodeMessage.Type.WRITE_BATCH_STATE, batch);
        say(ChaincodeMessage.Type.COMPLETED, OK);

        assertThat(answer.join().response().getMessage()).contains("exceed this peer's memory quota");
    }

    private static SignedProposal denseProposal() {
        return proposal("shop", Collections.nCopies(MANY, SHORT).toArray(ByteString[]::new));
    }

    @Test
    void onlyADenseProposalNeedsAMemberBeforeItIsParsed() {
        BiFunction<String, SignedData, Optional<Rejection>> nobody =
                (channel, creator) -> Optional.of(new Rejection("stranger", "no member of " + channel));

        assertThat(UnpackedProposal.unpack(proposal("shop", SHORT), nobody).arguments())
                .containsExactly(SHORT);
        assertThatThrownBy(() -> UnpackedProposal.unpack(denseProposal(), nobody))
                .hasMessage("error validating proposal: no member of " + OfflineEndorser.CHANNEL);
    }

    @Test
    void aDenseProposalIsChargedToItsCall() {
        Quota calls = Quota.separate(Account.SERVED_REQUESTS, 2 << 20);
        CallCharge call = new CallCharge(calls.open("connection"), Runnable::run);
        Context context = Context.ROOT.withValue(CallCharge.OF_CALL, call);

        context.run(() -> UnpackedProposal.unpack(denseProposal()));

        assertThat(calls.used()).isGreaterThan(1 << 20);
        assertThatThrownBy(() -> context.run(() -> UnpackedProposal.unpack(denseProposal())))
                .hasMessageStartingWith("RESOURCE_EXHAUSTED: " + CallCharge.NO_ROOM);
        call.release();
        assertThat(calls.used()).isZero();
    }
}
