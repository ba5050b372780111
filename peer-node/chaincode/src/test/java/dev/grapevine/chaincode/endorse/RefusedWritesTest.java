package dev.grapevine.chaincode.endorse;

import static dev.grapevine.chaincode.OfflineEndorser.message;
import static dev.grapevine.chaincode.OfflineEndorser.proposal;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.grapevine.chaincode.OfflineEndorser;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.ledger.state.Space;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.GetState;
import org.hyperledger.fabric.protos.peer.GetStateByRange;
import org.hyperledger.fabric.protos.peer.PutState;
import org.hyperledger.fabric.protos.peer.PutStateMetadata;
import org.hyperledger.fabric.protos.peer.Response;
import org.hyperledger.fabric.protos.peer.StateMetadata;
import org.hyperledger.fabric.protos.peer.WriteBatchState;
import org.hyperledger.fabric.protos.peer.WriteRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The endorser refuses key policies that cannot be parsed, and read-write sets above their limit. */
class RefusedWritesTest {
    private static final int LIMIT = 100_000;
    private static final String COLLECTION = "_implicit_org_Org1MSP";

    /** The read of the chaincode's sequence, with which every transaction begins. */
    private static final int DEFINITION = 384 + "namespaces/fields/shop/Sequence".length();

    private final OfflineEndorser peer = new OfflineEndorser(64 << 20, LIMIT);
    private final ChaincodeStream shop = peer.deploy("shop", "escc");
    private final CompletableFuture<Answer> answer = peer.propose(proposal("shop"));

    /** Returns the error with which the peer responds, or an empty text. */
    private String errorOf(ChaincodeMessage.Type type, MessageLite request) {
        shop.receive(message("shop", type, request));
        peer.work();
        ChaincodeMessage response = peer.said.getLast();
        return response.getType() == ChaincodeMessage.Type.ERROR
                ? response.getPayload().toStringUtf8()
                : "";
    }

    private Answer complete() {
        shop.receive(message(
                "shop",
                ChaincodeMessage.Type.COMPLETED,
                Response.newBuilder().setStatus(200).build()));
        peer.work();
        return answer.join();
    }

    private String setMetadata(String collection, String name, ByteString value) {
        return errorOf(
                ChaincodeMessage.Type.PUT_STATE_METADATA,
                PutStateMetadata.newBuilder()
                        .setCollection(collection)
                        .setKey("k")
                        .setMetadata(StateMetadata.newBuilder().setMetakey(name).setValue(value))
                        .build());
    }

    private String put(String collection, String key, int bytes) {
        return errorOf(
                ChaincodeMessage.Type.PUT_STATE,
                PutState.newBuilder()
                        .setCollection(collection)
                        .setKey(key)
                        .setValue(ByteString.copyFrom(new byte[bytes]))
                        .build());
    }

    /** Reads the size of the set from the error of a write that is too large. */
    private void assertCharged(int bytes) {
        String overflow = put("", "z", LIMIT);
        long withWrite = Long.parseLong(overflow.replaceAll("(?s).*set size (\\d+) .*", "$1"));
        assertThat(withWrite - (512 + 1 + LIMIT)).isEqualTo(bytes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", COLLECTION})
    void aKeyPolicyMustBeParsable(String collection) {
        ByteString text = ByteString.copyFromUtf8("OR('Org1MSP.member')");
        WriteBatchState.Builder batch = WriteBatchState.newBuilder();
        batch.addRecBuilder()
                .setType(WriteRecord.Type.PUT_STATE_METADATA)
                .setCollection(collection)
                .setKey("k")
                .getMetadataBuilder()
                .setMetakey("VALIDATION_PARAMETER")
                .setValue(text);

        assertThat(setMetadata(collection, "VALIDATION_PARAMETER", text))
                .contains("invalid validation parameter for key [k]");
        assertThat(errorOf(ChaincodeMessage.Type.WRITE_BATCH_STATE, batch.build()))
                .contains("invalid validation parameter for key [k]");
        assertThat(complete().payload().orElseThrow().toStringUtf8()).doesNotContain("VALIDATION_PARAMETER");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", COLLECTION})
    void aPolicyItsRemovalAndOtherMetadataAreAccepted(String collection) {
        ByteString policy = SignaturePolicy.outOf(0, List.of()).toByteString();

        assertThat(setMetadata(collection, "VALIDATION_PARAMETER", policy)).isEmpty();
        assertThat(setMetadata(collection, "VALIDATION_PARAMETER", ByteString.EMPTY))
                .isEmpty();
        assertThat(setMetadata(collection, "note", ByteString.copyFromUtf8("OR(")))
                .isEmpty();
    }

    @Test
    void aSetMayReachItsLimitAndAReplacedWriteCountsOnce() {
        int largest = LIMIT - 512 - 1 - DEFINITION;

        assertThat(put("", "k", largest)).isEmpty();
        assertThat(put("", "k", largest)).isEmpty();
        assertThat(complete().endorsed()).isTrue();
    }

    @Test
    void aSetAboveItsLimitIsNotEndorsedEvenIfTheChaincodeIgnoresTheError() {
        assertThat(put("", "k", LIMIT))
                .contains("exceeds the maximum allowed size " + LIMIT, "ledger.state.maxRWSetSize");
        assertThat(put("", "k", 1)).isNotEmpty();

        assertThat(complete().response().getMessage()).contains("exceeds the maximum allowed size");
    }

    @Test
    void aRangeCountsOnlyTheResultsThatAreNotHashedYet() {
        for (int index = 100; index < 153; index++) {
            peer.put(
                    Space.ofPublic(ByteString.copyFromUtf8("shop")),
                    ByteString.copyFromUtf8("k" + index),
                    ByteString.copyFromUtf8("1"));
        }

        errorOf(
                ChaincodeMessage.Type.GET_STATE_BY_RANGE,
                GetStateByRange.newBuilder().setStartKey("k").setEndKey("l").build());

        assertCharged(DEFINITION + 512 + 2 + 2 * (128 + 4));
    }

    /** The amounts are those of Fabric v3.1.6, for a key of one byte and a value of ten. A collection makes the peer read the rest of the definition. */
    @ParameterizedTest
    @CsvSource({"'', 385, 523, 655, 0", COLLECTION + ", 417, 588, 688, 1669"})
    void accessesCountAsInFabric(String collection, int read, int write, int metadata, int definition) {
        for (int twice = 0; twice < 2; twice++) {
            errorOf(
                    ChaincodeMessage.Type.GET_STATE,
                    GetState.newBuilder().setCollection(collection).setKey("k").build());
            put(collection, "k", 10);
            setMetadata(collection, "note", ByteString.copyFrom(new byte[10]));
        }

        assertCharged(DEFINITION + definition + read + write + metadata);
    }
}
