package dev.grapevine.crypto.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import dev.grapevine.base.large.Concatenation;
import dev.grapevine.proto.Varint;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a message, read as Go's protobuf runtime reads them: of a repeated scalar the last one counts, a repeated
 * message merges with the one before, a field of another wire type is unknown, and what is malformed anywhere inside refuses the
 * whole. The Java runtime agrees on all that Fabric's programs write, but not on everything that a client can send.
 *
 * <p>Values share memory with the bytes they were read from. Fields go by the numbers in the official bindings. An accessor
 * throws {@link IllegalArgumentException} if the bindings give the field another type.
 */
public final class Fields {
    /** Messages within messages, the outermost included, that Go reads. */
    public static final int MAX_DEPTH = 10_000;

    private final MessageType type;
    private final @Nullable Object[] values;
    private @Nullable Concatenation unknown;

    private Fields(MessageType type) {
        this.type = type;
        this.values = new Object[type.size()];
    }

    /** Reads a message; null if a Go program would refuse it. */
    public static @Nullable Fields read(MessageType type, ByteString bytes) {
        return read(type, bytes, MAX_DEPTH);
    }

    /** Reads a message with another limit on its depth. Reading recurses that deep, so the caller provides the stack. */
    public static @Nullable Fields read(MessageType type, ByteString bytes, int maxDepth) {
        Fields fields = new Fields(type);
        return fields.merge(bytes, maxDepth) ? fields : null;
    }

    /** Counts the levels of messages, the outermost included, without recursion. It does not check that they are well-formed. */
    public static int depth(MessageType type, ByteString bytes) {
        record Nested(MessageType type, ByteString bytes) {}
        int depth = 0;
        for (List<Nested> level = List.of(new Nested(type, bytes)); !level.isEmpty(); depth++) {
            List<Nested> below = new ArrayList<>();
            for (Nested message : level) {
                for (FieldCursor cursor = new FieldCursor(message.bytes()); cursor.next(); ) {
                    MessageType.Field field = message.type().field(cursor.number());
                    if (field != null && field.message() != null && cursor.wireType() == FieldCursor.BYTES) {
                        below.add(new Nested(field.message(), cursor.value()));
                    }
                }
            }
            level = below;
        }
        return depth;
    }

    private boolean merge(ByteString bytes, int depth) {
        if (depth == 0) {
            return false;
        }
        FieldCursor cursor = new FieldCursor(bytes);
        while (cursor.next()) {
            MessageType.Field field = type.field(cursor.number());
            if (field == null || field.wireType() != cursor.wireType()) {
                unknown = unknown == null ? new Concatenation() : unknown;
                unknown.add(FieldsWriter.tag(cursor.number(), cursor.wireType()), cursor.afterTag());
            } else if (field.wireType() == FieldCursor.VARINT) {
                set(cursor.number(), field, field.narrow(cursor.varintValue()));
            } else if (!setBytes(cursor.number(), field, cursor.value(), depth)) {
                return false;
            }
        }
        return cursor.isWellFormed();
    }

    private boolean setBytes(int number, MessageType.Field field, ByteString value, int depth) {
        MessageType inner = field.message();
        if (inner == null) {
            set(number, field, value);
            return !field.isText() || value.isValidUtf8();
        }
        Fields message = !field.repeated() && values[number] instanceof Fields earlier ? earlier : new Fields(inner);
        set(number, field, message);
        return message.merge(value, depth - 1);
    }

    @SuppressWarnings("unchecked")
    private void set(int number, MessageType.Field field, Object value) {
        List<Integer> oneof = field.oneof();
        for (int index = 0; index < oneof.size(); index++) {
            values[oneof.get(index)] = null;
        }
        if (!field.repeated()) {
            values[number] = value;
            return;
        }
        if (values[number] == null) {
            values[number] = new ArrayList<>(4);
        }
        ((List<Object>) values[number]).add(value);
    }

    /** A serialised message that has one field, of bytes or text, even if that is empty. */
    public static ByteString serialise(int number, ByteString value) {
        return FieldsWriter.tag(number, FieldCursor.BYTES)
                .concat(Varint.of(value.size()))
                .concat(value);
    }

    /** Whether a field is there at all, whatever its value. */
    public boolean has(int number) {
        type.declared(number);
        return values[number] != null;
    }

    /** The value of a field of bytes or text; empty if it is absent. */
    public ByteString bytes(int number) {
        type.require(number, MessageType.Kind.BYTES);
        return values[number] instanceof ByteString value ? value : ByteString.EMPTY;
    }

    /** The value of a number, a boolean (0 is false) or an enumeration; 0 if it is absent. It has been cut to the width of its type. */
    public long number(int number) {
        type.require(number, MessageType.Kind.NUMBER);
        return values[number] instanceof Long value ? value : 0;
    }

    /** An inner message, or null if it is absent; an empty one is not absent. */
    public @Nullable Fields message(int number) {
        type.require(number, MessageType.Kind.MESSAGE);
        return (Fields) values[number];
    }

    /** Returns an inner message, which is empty if it is absent, as with Go's getters. */
    public Fields messageOrEmpty(int number) {
        Fields inner = message(number);
        return inner != null
                ? inner
                : new Fields(Objects.requireNonNull(type.declared(number).message()));
    }

    /** Returns a copy in which one field is cleared. */
    public Fields without(int number) {
        Fields rest = new Fields(type);
        System.arraycopy(values, 0, rest.values, 0, values.length);
        rest.values[number] = null;
        rest.unknown = unknown;
        return rest;
    }

    /** The inner messages of a repeated field. */
    @SuppressWarnings("unchecked")
    public List<Fields> messages(int number) {
        type.require(number, MessageType.Kind.REPEATED_MESSAGE);
        return values[number] == null ? List.of() : (List<Fields>) values[number];
    }

    /** The inner messages of a repeated field, each made into a value. A stream would cost more than the few elements that there usually are. */
    public <T> List<T> messages(int number, Function<Fields, T> reader) {
        List<Fields> messages = messages(number);
        if (messages.isEmpty()) {
            return List.of();
        }
        List<T> read = new ArrayList<>(messages.size());
        for (Fields message : messages) {
            read.add(reader.apply(message));
        }
        return read;
    }

    /** The values of a repeated field of bytes or text. */
    @SuppressWarnings("unchecked")
    public List<ByteString> list(int number) {
        type.require(number, MessageType.Kind.REPEATED_BYTES);
        return values[number] == null ? List.of() : (List<ByteString>) values[number];
    }

    /** Returns the bytes that Go writes for this message after it has read it. A message that is nested at will needs a {@code DeepStack}. */
    public ByteString toByteString() {
        return new FieldsWriter(true).write(this);
    }

    /**
     * Returns the message as an object of the bindings, without its unknown fields. Java's parser refuses some of those that Go accepts, so it must
     * not be given the original bytes. A message that is nested at will needs a {@code DeepStack}.
     */
    public <T> T toMessage(Parser<T> parser) {
        CodedInputStream input = new FieldsWriter(false).write(this).newCodedInput();
        // Reading has bounded the depth already.
        input.setRecursionLimit(Integer.MAX_VALUE);
        try {
            return parser.parseFrom(input);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("the parser is for another type of message", e);
        }
    }

    /** The fields that the bindings do not know. Go keeps them as they came, except that it shortens their tags. */
    public ByteString unknown() {
        return unknown == null ? ByteString.EMPTY : unknown.toByteString();
    }

    MessageType type() {
        return type;
    }
}
