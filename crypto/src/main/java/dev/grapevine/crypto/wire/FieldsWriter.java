package dev.grapevine.crypto.wire;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.Varint;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Serialises {@link Fields} as Go's protobuf runtime does: the known fields in the order of their numbers, then the unknown fields in the order of
 * their arrival. Go would move the member of a oneof behind the other known fields, but no message that is written here has both.
 *
 * @param withUnknown whether the unknown fields are written
 */
record FieldsWriter(boolean withUnknown) {

    static ByteString tag(int number, int wireType) {
        return Varint.of(((long) number << 3) | wireType);
    }

    ByteString write(Fields message) {
        List<ByteString> parts = new ArrayList<>();
        for (int number = 1; number < message.type().size(); number++) {
            MessageType.Field field = message.type().field(number);
            if (field != null && message.has(number)) {
                write(message, number, field, parts);
            }
        }
        if (withUnknown) {
            parts.add(message.unknown());
        }
        return ByteString.copyFrom(parts);
    }

    private void write(Fields message, int number, MessageType.Field field, List<ByteString> parts) {
        switch (field.kind()) {
            case NUMBER -> {
                long value = message.number(number);
                if (value != 0 || field.isInOneof()) {
                    parts.add(tag(number, FieldCursor.VARINT).concat(Varint.of(value)));
                }
            }
            case BYTES -> {
                if (!message.bytes(number).isEmpty() || field.isInOneof()) {
                    parts.add(Fields.serialise(number, message.bytes(number)));
                }
            }
            case REPEATED_BYTES -> message.list(number).forEach(value -> parts.add(Fields.serialise(number, value)));
            case MESSAGE -> parts.add(Fields.serialise(number, write(Objects.requireNonNull(message.message(number)))));
            case REPEATED_MESSAGE -> {
                for (Fields inner : message.messages(number)) {
                    parts.add(Fields.serialise(number, write(inner)));
                }
            }
        }
    }
}
