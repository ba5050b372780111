package dev.grapevine.ledger.form;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Descriptors.OneofDescriptor;
import dev.grapevine.crypto.FieldCursor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The fields of one of Fabric's messages, taken from the official bindings in the form in which reading it is quick. */
public final class MessageType {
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
            Field field = type.declared(declared.getNumber());
            type.byNumber[declared.getNumber()] =
                    new Field(field.wireType(), field.repeated(), false, null, field.alternatives());
        }
        return type;
    }

    private static Field field(FieldDescriptor field, Map<Descriptor, MessageType> known) {
        JavaType java = field.getJavaType();
        boolean bytes = java == JavaType.MESSAGE || java == JavaType.STRING || java == JavaType.BYTE_STRING;
        if (field.isMapField() || (!bytes && field.isRepeated()) || java == JavaType.FLOAT || java == JavaType.DOUBLE) {
            throw new IllegalArgumentException("no message of a transaction has fields like " + field.getFullName());
        }
        OneofDescriptor choice = field.getContainingOneof();
        List<Integer> alternatives = choice == null
                ? List.<Integer>of()
                : choice.getFields().stream()
                        .map(FieldDescriptor::getNumber)
                        .filter(number -> number != field.getNumber())
                        .toList();
        return new Field(
                bytes ? FieldCursor.BYTES : FieldCursor.VARINT,
                field.isRepeated(),
                java == JavaType.STRING,
                java == JavaType.MESSAGE ? of(field.getMessageType(), known) : null,
                alternatives);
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
     * @param wireType the wire type it has; a field of another one counts as unknown
     * @param message the field's type, if the field is a message
     * @param alternatives numbers of the fields that it displaces
     */
    record Field(
            int wireType,
            boolean repeated,
            boolean text,
            @Nullable MessageType message,
            List<Integer> alternatives) {
        Kind kind() {
            if (message != null) {
                return repeated ? Kind.REPEATED_MESSAGE : Kind.MESSAGE;
            }
            if (wireType == FieldCursor.VARINT) {
                return Kind.NUMBER;
            }
            return repeated ? Kind.REPEATED_BYTES : Kind.BYTES;
        }
    }
}
