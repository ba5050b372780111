package dev.grapevine.crypto.idemix;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.FieldCursor;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.large.Concatenation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A protobuf message of Idemix, which Fabric's Java bindings do not cover. It is read and written as in Go's runtime, including its unknown
 * fields, because Idemix hashes and compares messages that it has written anew.
 */
public final class WireMessage {
    /** The type of a field. A message type lists the types of its fields, which are numbered from 1. */
    public record Shape(Kind kind, boolean isRepeated, List<Shape> fields) {
        public static final Shape BYTES = new Shape(Kind.BYTES, false, List.of());
        public static final Shape TEXT = new Shape(Kind.TEXT, false, List.of());
        public static final Shape INT32 = new Shape(Kind.INT32, false, List.of());
        public static final Shape INT64 = new Shape(Kind.INT64, false, List.of());

        public static Shape message(Shape... fields) {
            return new Shape(Kind.MESSAGE, false, List.of(fields));
        }

        Shape repeated() {
            return new Shape(kind, true, fields);
        }

        private int wireType() {
            return kind == Kind.INT32 || kind == Kind.INT64 ? FieldCursor.VARINT : FieldCursor.BYTES;
        }
    }

    /** The protobuf types that Idemix uses. */
    public enum Kind {
        BYTES,
        TEXT,
        INT32,
        INT64,
        MESSAGE
    }

    private final Shape shape;

    /** By field number; each value is a Long, a ByteString or a WireMessage. */
    private final Map<Integer, List<Object>> values = new HashMap<>();

    private final Concatenation unknown = new Concatenation();

    private WireMessage(Shape shape) {
        this.shape = shape;
    }

    /** Reads a message, whose values share memory with the bytes. */
    public static WireMessage read(Shape shape, ByteString bytes) throws RefusedException {
        return new WireMessage(shape).merge(bytes);
    }

    private WireMessage merge(ByteString bytes) throws RefusedException {
        FieldCursor cursor = new FieldCursor(bytes);
        while (cursor.next()) {
            int number = cursor.number();
            if (number > shape.fields().size() || field(number).wireType() != cursor.wireType()) {
                unknown.add(tag(number, cursor.wireType()), cursor.afterTag());
                continue;
            }
            Object value = value(cursor);
            if (!field(number).isRepeated()) {
                values.remove(number);
            }
            values.computeIfAbsent(number, first -> new ArrayList<>(1)).add(value);
        }
        require(cursor.isWellFormed(), "a protobuf message is malformed");
        return this;
    }

    private Object value(FieldCursor at) throws RefusedException {
        Shape field = field(at.number());
        require(field.kind() != Kind.TEXT || at.value().isValidUtf8(), "a protobuf string is not UTF-8");
        return switch (field.kind()) {
            case INT32 -> (long) (int) at.varintValue();
            case INT64 -> at.varintValue();
            case BYTES, TEXT -> at.value();
            case MESSAGE -> (field.isRepeated() ? new WireMessage(field) : message(at.number())).merge(at.value());
        };
    }

    static void require(boolean condition, String otherwise) throws RefusedException {
        RefusedException.require(condition, "malformed-identity", otherwise);
    }

    private Shape field(int number) {
        return shape.fields().get(number - 1);
    }

    boolean has(int number) {
        return values.containsKey(number);
    }

    <T> List<T> all(int number, Class<T> type) {
        return values.getOrDefault(number, List.of()).stream().map(type::cast).toList();
    }

    /** Returns a field of bytes or text, which is empty if it is absent. */
    public ByteString bytes(int number) {
        return has(number) ? all(number, ByteString.class).get(0) : ByteString.EMPTY;
    }

    public long number(int number) {
        return has(number) ? all(number, Long.class).get(0) : 0;
    }

    /** Returns an inner message, which is empty if it is absent. */
    WireMessage message(int number) {
        return has(number) ? all(number, WireMessage.class).get(0) : new WireMessage(field(number));
    }

    /** Returns the bytes that Go writes for this message after it has read it. */
    public ByteString toByteString() {
        return without(0);
    }

    /** Returns the bytes that Go writes after it has cleared one field. */
    ByteString without(int cleared) {
        Concatenation written = new Concatenation();
        for (int number = 1; number <= shape.fields().size(); number++) {
            for (Object value : number == cleared ? List.of() : all(number, Object.class)) {
                boolean isDefault = value.equals(0L) || value.equals(ByteString.EMPTY);
                if (!isDefault || field(number).isRepeated()) {
                    written.add(write(number, value));
                }
            }
        }
        return written.toByteString().concat(unknown.toByteString());
    }

    private static ByteString write(int number, Object value) {
        if (value instanceof Long integer) {
            return tag(number, FieldCursor.VARINT).concat(varint(integer));
        }
        return delimited(number, value instanceof WireMessage inner ? inner.toByteString() : (ByteString) value);
    }

    /** Returns a message that has these fields of bytes, numbered from 1. */
    public static ByteString of(ByteString... fields) {
        ByteString written = ByteString.EMPTY;
        for (int index = 0; index < fields.length; index++) {
            written = fields[index].isEmpty() ? written : written.concat(delimited(index + 1, fields[index]));
        }
        return written;
    }

    private static ByteString delimited(int number, ByteString value) {
        return tag(number, FieldCursor.BYTES).concat(varint(value.size())).concat(value);
    }

    private static ByteString tag(int number, int wireType) {
        return varint(((long) number << 3) | wireType);
    }

    private static ByteString varint(long number) {
        boolean isLast = (number >>> 7) == 0;
        ByteString first = ByteString.copyFrom(new byte[] {(byte) (isLast ? number : number | 0x80)});
        return isLast ? first : first.concat(varint(number >>> 7));
    }
}
