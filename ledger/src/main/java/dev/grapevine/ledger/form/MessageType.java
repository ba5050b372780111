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
    private final @Nullable Field[] byNumber;

    private MessageType(int highestNumber) {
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
        List<FieldDescriptor> fields = message.getFields();
        MessageType made = new MessageType(
                fields.stream().mapToInt(FieldDescriptor::getNumber).max().orElse(0));
        known.put(message, made);
        for (FieldDescriptor field : fields) {
            made.byNumber[field.getNumber()] = field(field, known);
        }
        return made;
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
            List<Integer> alternatives) {}
}
