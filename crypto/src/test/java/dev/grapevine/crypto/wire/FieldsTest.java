package dev.grapevine.crypto.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.ByteString;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntConsumer;
import org.hyperledger.fabric.protos.common.BlockData;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;
import org.hyperledger.fabric.protos.peer.ChaincodeAction;
import org.hyperledger.fabric.protos.peer.ChaincodeData;
import org.junit.jupiter.api.Test;

/** An accessor fails on a field of another type, whether or not the message has a value for it. */
class FieldsTest {
    private static Fields empty(MessageType type) {
        return Objects.requireNonNull(Fields.read(type, ByteString.EMPTY));
    }

    private static void assertReadOnlyBy(String accessor, Fields fields, int number) {
        Map<String, IntConsumer> accessors = Map.of(
                "bytes", fields::bytes,
                "number", fields::number,
                "message", fields::message,
                "messages", fields::messages,
                "list", fields::list);
        accessors.forEach((name, access) -> {
            if (name.equals(accessor)) {
                access.accept(number);
            } else {
                assertThatIllegalArgumentException()
                        .as(name)
                        .isThrownBy(() -> access.accept(number))
                        .withMessageStartingWith("field " + number + " of ");
            }
        });
    }

    @Test
    void manyTinyUnknownFieldsAreKeptInFewObjects() {
        ByteString tiny = ByteString.fromHex("7800".repeat(200_000));

        ByteString kept = Objects.requireNonNull(Fields.read(MessageType.of(ChaincodeAction.getDescriptor()), tiny))
                .unknown();

        assertThat(kept).isEqualTo(tiny);
        assertThat(kept.asReadOnlyByteBufferList().size()).isLessThan(20);
    }

    @Test
    void eachFieldHasOneAccessor() {
        Fields data = empty(MessageType.of(ChaincodeData.getDescriptor()));
        Fields policy = empty(MessageType.of(SignaturePolicyEnvelope.getDescriptor()));

        assertReadOnlyBy("bytes", data, ChaincodeData.VSCC_FIELD_NUMBER);
        assertReadOnlyBy("message", data, ChaincodeData.POLICY_FIELD_NUMBER);
        assertReadOnlyBy("number", policy, SignaturePolicyEnvelope.VERSION_FIELD_NUMBER);
        assertReadOnlyBy("messages", policy, SignaturePolicyEnvelope.IDENTITIES_FIELD_NUMBER);
        assertReadOnlyBy("list", empty(MessageType.of(BlockData.getDescriptor())), BlockData.DATA_FIELD_NUMBER);
    }

    @Test
    void anUndeclaredFieldHasNoAccessor() {
        Fields data = empty(MessageType.of(ChaincodeData.getDescriptor()));

        assertReadOnlyBy("none", data, 0);
        assertReadOnlyBy("none", data, 99);
        assertThatIllegalArgumentException().isThrownBy(() -> data.has(0));
    }

    @Test
    void anUnparsedFieldKeepsItsLastValueEvenIfThatIsMalformed() {
        ByteString malformed = ByteString.fromHex("ff");
        ByteString serialized = Fields.serialise(ChaincodeData.POLICY_FIELD_NUMBER, ByteString.fromHex("0801"))
                .concat(Fields.serialise(ChaincodeData.POLICY_FIELD_NUMBER, malformed));

        Fields data = Fields.read(MessageType.unparsed(ChaincodeData.getDescriptor()), serialized);

        assertThat(Objects.requireNonNull(data).bytes(ChaincodeData.POLICY_FIELD_NUMBER))
                .isEqualTo(malformed);
    }
}
