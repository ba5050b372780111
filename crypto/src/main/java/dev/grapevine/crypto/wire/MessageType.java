package dev.grapevine.crypto.wire;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The fields of one of Fabric's messages, taken from the official bindings in the form in which reading it is quick. */
public final class MessageType {
    private static final Set<FieldDescriptor.Type> LENGTH_DELIMITED =
            EnumSet.of(FieldDescriptor.Type.BYTES, FieldDescriptor.Type.STRING, FieldDescriptor.Type.MESSAGE);
    private static final Set<FieldDescriptor.Type> VARINTS = EnumSet.of(
            FieldDescriptor.Type.BOOL,
            FieldDescriptor.Type.ENUM,
            FieldDescriptor.Type.INT32,
            FieldDescriptor.Type.UINT32,
            FieldDescriptor.Type.INT64,
            FieldDescriptor.Type.UINT64);

    private final String name;
    private final @Nullable Field[] byNumber;

    /** The types of fields. Each has one accessor in {@link Fields}. */
    enum Kind {
        NUMBER,
        BYTES,
        REPEATED_BYTES,
        MESSAGE,
        REPEATED_MESSAGE
    }

    private MessageType(Descriptor message) {
        int highestNumber = message.getFields().stream()
                .mapToInt(FieldDescriptor::getNumber)
                .max()
                .orElse(0);
        name = message.getFullName();
        byNumber = new Field[highestNumber + 1];
    }

    /** Describes a message that has no bindings. Its fields are numbered from 1. */
    public MessageType(List<Field> fields) {
        name = "a message without bindings";
        byNumber = new Field[fields.size() + 1];
        for (int index = 0; index < fields.size(); index++) {
            byNumber[index + 1] = fields.get(index);
        }
    }

    /** The type that these bindings describe; meant to be kept in a constant. */
    public static MessageType of(Descriptor message) {
        return of(message, new HashMap<>());
    }

    private static MessageType of(Descriptor message, Map<Descriptor, MessageType> known) {
        MessageType type = known.get(message);
        if (type != null) {
            return type;
        }
        MessageType made = new MessageType(message);
        known.put(message, made);
        for (FieldDescriptor field : message.getFields()) {
            made.byNumber[field.getNumber()] = field(field, known);
        }
        return made;
    }

    /** The type for a Go struct that declares the strings and inner messages of these bindings as plain bytes. */
    public static MessageType unparsed(Descriptor message) {
        MessageType type = of(message);
        for (FieldDescriptor declared : message.getFields()) {
            if (declared.getType() == FieldDescriptor.Type.STRING
                    || declared.getType() == FieldDescriptor.Type.MESSAGE) {
                Field field = type.declared(declared.getNumber());
                type.byNumber[declared.getNumber()] =
                        new Field(FieldDescriptor.Type.BYTES, field.repeated(), null, field.oneof());
            }
        }
        return type;
    }

    private static Field field(FieldDescriptor field, Map<Descriptor, MessageType> known) {
        boolean supported = LENGTH_DELIMITED.contains(field.getType())
                ? !field.isMapField()
                : VARINTS.contains(field.getType()) && !field.isRepeated();
        if (!supported) {
            throw new IllegalArgumentException("no message of a transaction has fields like " + field.getFullName());
        }
        OneofDescriptor choice = field.getContainingOneof();
        return new Field(
                field.getType(),
                field.isRepeated(),
                field.getType() == FieldDescriptor.Type.MESSAGE ? of(field.getMessageType(), known) : null,
                choice == null
                        ? List.of()
                        : choice.getFields().stream()
                                .map(FieldDescriptor::getNumber)
                                .toList());
    }

    int size() {
        return byNumber.length;
    }

    @Nullable
    Field field(int number) {
        return number < byNumber.length ? byNumber[number] : null;
    }

    /** Returns a field that the code refers to. A number that the message lacks is a bug. */
    Field declared(int number) {
        Field field = field(number);
        if (field == null) {
            throw new IllegalArgumentException("field " + number + " of " + name + " does not exist");
        }
        return field;
    }

    /** Fails unless the field has this type, because a default value in its place would change validation codes silently. */
    void require(int number, Kind expected) {
        Kind actual = declared(number).kind();
        if (actual != expected) {
            throw new IllegalArgumentException(
                    "field " + number + " of " + name + " has the type " + actual + ", not " + expected);
        }
    }

    /**
     * One field.
     *
     * @param message the field's type, if the field is a message
     * @param oneof the numbers of all members of its oneof, which displace each other; empty if it is in none
     */
    public record Field(
            FieldDescriptor.Type type,
            boolean repeated,
            @Nullable MessageType message,
            List<Integer> oneof) {

        /** A field that arrives with another wire type counts as unknown. */
        int wireType() {
            return LENGTH_DELIMITED.contains(type) ? FieldCursor.BYTES : FieldCursor.VARINT;
        }

        boolean isText() {
            return type == FieldDescriptor.Type.STRING;
        }

        boolean isInOneof() {
            return !oneof.isEmpty();
        }

        /** Cuts a varint to what a field of this type holds. */
        long narrow(long value) {
            return switch (type) {
                case BOOL -> value == 0 ? 0 : 1;
                case INT32, ENUM -> (int) value;
                case UINT32 -> Integer.toUnsignedLong((int) value);
                default -> value;
            };
        }

        Kind kind() {
            if (message != null) {
                return repeated ? Kind.REPEATED_MESSAGE : Kind.MESSAGE;
            }
            if (wireType() == FieldCursor.VARINT) {
                return Kind.NUMBER;
            }
            return repeated ? Kind.REPEATED_BYTES : Kind.BYTES;
        }
    }
}
