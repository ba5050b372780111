package dev.grapevine.crypto.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import dev.grapevine.base.large.Concatenation;
import dev.grapevine.proto.Varint;
import java.util.function.Predicate;

/**
 * Parses a protobuf message if Go's runtime does. Java's runtime alone accepts tags, lengths and numbers that overflow, refuses some
 * unknown fields that Go skips, and revives the content of a oneof member that another member has replaced.
 */
public final class GoProtobuf {
    /** The deepest nesting of known messages. Go allows 10,000 levels, which would exhaust a thread's stack. */
    public static final int MAX_DEPTH = 504;

    /** The deepest nesting of unknown groups that Java's runtime reads by default. */
    private static final int JAVA_GROUP_DEPTH = 100;

    private GoProtobuf() {}

    /** Parses a message of the prototype's type. Its unknown fields are kept, unless Java's runtime cannot read them or the message has a oneof. */
    public static <T extends Message> T parse(T prototype, ByteString bytes) throws InvalidProtocolBufferException {
        return parse(prototype, bytes, MAX_DEPTH);
    }

    /** Parses with another limit on the nesting of known messages. Parsing recurses that deep, so the caller provides the stack. */
    public static <T extends Message> T parse(T prototype, ByteString bytes, int maxDepth)
            throws InvalidProtocolBufferException {
        Descriptor type = prototype.getDescriptorForType();
        if (check(type, bytes, maxDepth)) {
            // Only the generated classes have the fault with oneofs.
            Message merged = parseInJava(
                    DynamicMessage.getDefaultInstance(type), filter(type, bytes, unknown -> false), maxDepth);
            return parseInJava(prototype, merged.toByteString(), maxDepth);
        }
        try {
            return parseInJava(prototype, bytes, maxDepth);
        } catch (InvalidProtocolBufferException perhapsAnUnknownField) {
            return parseInJava(prototype, filter(type, bytes, unknown -> false), maxDepth);
        }
    }

    /**
     * Parses a message that will be compared with another, and has no oneof. It loses only those unknown fields that Java's runtime cannot read by
     * themselves, so a part has the same value in whichever message it comes.
     */
    public static <T extends Message> T parseComparable(T prototype, ByteString bytes)
            throws InvalidProtocolBufferException {
        Descriptor type = prototype.getDescriptorForType();
        check(type, bytes, MAX_DEPTH);
        return parseInJava(prototype, filter(type, bytes, GoProtobuf::isReadable), MAX_DEPTH + JAVA_GROUP_DEPTH);
    }

    private static boolean isReadable(ByteString unknownField) {
        try {
            UnknownFieldSet unused = UnknownFieldSet.parseFrom(unknownField);
            return true;
        } catch (InvalidProtocolBufferException e) {
            return false;
        }
    }

    @SuppressWarnings("unchecked")
    private static <T extends Message> T parseInJava(T prototype, ByteString bytes, int recursionLimit)
            throws InvalidProtocolBufferException {
        CodedInputStream input = bytes.newCodedInput();
        input.setRecursionLimit(recursionLimit);
        return (T) prototype.getParserForType().parseFrom(input);
    }

    /** Refuses what Go refuses on the wire, and returns whether a message occurs as a member of a oneof. */
    private static boolean check(Descriptor type, ByteString bytes, int levelsLeft)
            throws InvalidProtocolBufferException {
        if (levelsLeft < 0) {
            throw new InvalidProtocolBufferException("messages are nested too deeply");
        }
        boolean oneof = false;
        FieldCursor fields = new FieldCursor(bytes);
        while (fields.next()) {
            FieldDescriptor field = type.findFieldByNumber(fields.number());
            if (field != null && isMessage(field, fields)) {
                oneof |= check(field.getMessageType(), fields.value(), levelsLeft - 1);
                oneof |= field.getContainingOneof() != null;
            }
        }
        if (!fields.isWellFormed()) {
            throw new InvalidProtocolBufferException("a field of " + type.getName() + " is malformed");
        }
        return oneof;
    }

    /** Keeps the known fields and the chosen others. Fabric's messages have only varints and length-delimited fields. */
    private static ByteString filter(Descriptor type, ByteString bytes, Predicate<ByteString> keepsUnknown) {
        Concatenation known = new Concatenation();
        FieldCursor fields = new FieldCursor(bytes);
        while (fields.next()) {
            FieldDescriptor field = type.findFieldByNumber(fields.number());
            if (field != null && fields.wireType() == FieldCursor.VARINT) {
                known.add(fields.field());
            } else if (field != null && fields.wireType() == FieldCursor.BYTES) {
                ByteString value = isMessage(field, fields)
                        ? filter(field.getMessageType(), fields.value(), keepsUnknown)
                        : fields.value();
                known.add(Varint.of(((long) fields.number() << 3) | FieldCursor.BYTES), Varint.of(value.size()), value);
            } else if (keepsUnknown.test(fields.field())) {
                known.add(fields.field());
            }
        }
        return known.toByteString();
    }

    private static boolean isMessage(FieldDescriptor field, FieldCursor at) {
        return field.getType() == FieldDescriptor.Type.MESSAGE && at.wireType() == FieldCursor.BYTES;
    }
}
