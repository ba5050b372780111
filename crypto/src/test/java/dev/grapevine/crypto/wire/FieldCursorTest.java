package dev.grapevine.crypto.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class FieldCursorTest {

    private static FieldCursor at(String field) {
        FieldCursor cursor = new FieldCursor(ByteString.fromHex(field));
        assertThat(cursor.next()).isTrue();
        return cursor;
    }

    @Test
    void anAccessorFailsOnAFieldOfAnotherWireType() {
        assertThat(at("0807").varintValue()).isEqualTo(7);
        assertThat(at("0a0107").value()).isEqualTo(ByteString.fromHex("07"));

        assertThatIllegalStateException().isThrownBy(at("0807")::value).withMessage("field 1 has wire type 0, not 2");
        assertThatIllegalStateException().isThrownBy(at("0807")::length);
        assertThatIllegalStateException().isThrownBy(at("0a0107")::varintValue);
        assertThatIllegalStateException().isThrownBy(at("0d07000000")::varintValue);
    }
}
