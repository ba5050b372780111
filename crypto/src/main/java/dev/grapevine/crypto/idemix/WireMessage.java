package dev.grapevine.crypto.idemix;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.crypto.wire.MessageType;
import dev.grapevine.proto.RefusedException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Describes the protobuf messages of Idemix, which Fabric's Java bindings do not cover. They are read and written as in Go's runtime, including their unknown
 * fields, because Idemix hashes and compares messages that it has written anew.
 */
public final class WireMessage {
    /** The type of a field. A message type lists the types of its fields, which are numbered from 1. */
    public record Shape(MessageType.Field field) {
        public static final Shape BYTES = scalar(FieldDescriptor.Type.BYTES);
        public static final Shape TEXT = scalar(FieldDescriptor.Type.STRING);
        public static final Shape INT32 = scalar(FieldDescriptor.Type.INT32);
        public static final Shape INT64 = scalar(FieldDescriptor.Type.INT64);

        private static Shape scalar(FieldDescriptor.Type type) {
            return new Shape(new MessageType.Field(type, false, null, List.of()));
        }

        public static Shape message(Shape... fields) {
            MessageType type =
                    new MessageType(Stream.of(fields).map(Shape::field).toList());
            return new Shape(new MessageType.Field(FieldDescriptor.Type.MESSAGE, false, type, List.of()));
        }

        Shape repeated() {
            return new Shape(new MessageType.Field(field.type(), true, field.message(), List.of()));
        }
    }

    private WireMessage() {}

    /** Reads a message, whose values share memory with the bytes. */
    public static Fields read(Shape shape, ByteString bytes) throws RefusedException {
        Fields fields = Fields.read(Objects.requireNonNull(shape.field().message()), bytes);
        require(fields != null, "a protobuf message is malformed");
        return Objects.requireNonNull(fields);
    }

    static void require(boolean condition, String otherwise) throws RefusedException {
        RefusedException.require(condition, "malformed-identity", otherwise);
    }

    /** Returns a message that has these fields of bytes, numbered from 1. */
    public static ByteString of(ByteString... fields) {
        ByteString written = ByteString.EMPTY;
        for (int index = 0; index < fields.length; index++) {
            written = fields[index].isEmpty() ? written : written.concat(Fields.serialise(index + 1, fields[index]));
        }
        return written;
    }
}
