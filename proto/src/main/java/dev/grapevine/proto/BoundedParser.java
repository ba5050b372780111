package dev.grapevine.proto;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Parses messages without letting their objects exhaust the heap. A parser makes an object of each element, and an empty element takes two
 * bytes, so 90 MB would become some gigabytes. The fields are therefore counted first, and an unknown field counts as 50.
 *
 * <p>A message is <em>dense</em> if it has more than 5,000 fields plus one per 32 bytes. Honest lists of short records are dense from about 20
 * KB, so each caller must choose the method that fits the message's type and its sender.
 */
public final class BoundedParser {
    /** Fields that any message may have. */
    private static final long FREE_FIELDS = 5_000;
    /** A larger one may have one more for so many bytes. */
    private static final int BYTES_PER_FIELD = 32;
    /** The cost of a field that the schema does not know: it is kept, in several objects. */
    private static final int UNKNOWN = 50;
    /** Messages within messages, as Java's parser has it. */
    private static final int MAX_NESTING = 100;

    /** An estimate of the heap that one parsed field takes, in bytes. */
    private static final int HEAP_PER_FIELD = 64;

    private final long limit;
    private long fields;

    /** A message is dense, and its sender has not authenticated or the memory budget has no room for its objects. */
    public static final class TooDenseException extends InvalidProtocolBufferException {
        private static final long serialVersionUID = 1;

        private TooDenseException(String reason) {
            super("the message has too many protobuf fields " + reason);
        }
    }

    private BoundedParser(long limit) {
        this.limit = limit;
    }

    /**
     * Parses a message whose type has no long lists, or whose sender has not authenticated. Its byte strings share memory with {@code bytes}.
     *
     * @param kind the default instance of what it should be
     * @throws InvalidProtocolBufferException if it is malformed, or a {@link TooDenseException} if it is dense
     */
    public static <T extends Message> T parse(ByteString bytes, T kind) throws InvalidProtocolBufferException {
        countFields(bytes, kind, denseFrom(bytes));
        return parseTrusted(bytes, kind);
    }

    /**
     * Parses a message of an authenticated sender.
     *
     * @param room is asked only for a dense message. It charges the bytes that the objects will take, or returns false
     * @throws InvalidProtocolBufferException if it is malformed, or a {@link TooDenseException} if there is no room
     */
    public static <T extends Message> T parse(ByteString bytes, T kind, LongPredicate room)
            throws InvalidProtocolBufferException {
        long fields = countFields(bytes, kind, Long.MAX_VALUE);
        if (fields > denseFrom(bytes) && !room.test(fields * HEAP_PER_FIELD)) {
            throw new TooDenseException("for the memory that this peer has for it");
        }
        return parseTrusted(bytes, kind);
    }

    /** Parses a message that this peer has built or committed, without any limit on its fields. */
    public static <T extends Message> T parseTrusted(ByteString bytes, T kind) throws InvalidProtocolBufferException {
        CodedInputStream input = bytes.newCodedInput();
        input.enableAliasing(true);
        input.setRecursionLimit(MAX_NESTING);
        @SuppressWarnings("unchecked") // the parser of a message makes messages of its kind
        T message = (T) kind.getParserForType().parseFrom(input);
        // A parser stops at the end of a group that was never begun, and takes no notice of what follows.
        input.checkLastTagWas(0);
        return message;
    }

    private static long denseFrom(ByteString bytes) {
        return FREE_FIELDS + bytes.size() / BYTES_PER_FIELD;
    }

    private static long countFields(ByteString bytes, Message kind, long limit) throws InvalidProtocolBufferException {
        BoundedParser parser = new BoundedParser(limit);
        try {
            parser.count(bytes.newCodedInput(), kind.getDescriptorForType(), 0);
            return parser.fields;
        } catch (InvalidProtocolBufferException e) {
            throw e;
        } catch (IOException e) {
            throw new InvalidProtocolBufferException(e);
        }
    }

    private void count(CodedInputStream input, Descriptor kind, int depth) throws IOException {
        int groups = 0;
        for (int tag = input.readTag(); tag != 0; tag = input.readTag()) {
            FieldDescriptor field = groups == 0 ? known(kind, tag) : null;
            fields += field == null ? UNKNOWN : 1;
            if (fields > limit) {
                throw new TooDenseException("for its size");
            }
            switch (WireFormat.getTagWireType(tag)) {
                case WireFormat.WIRETYPE_START_GROUP -> groups++;
                case WireFormat.WIRETYPE_END_GROUP -> groups--;
                case WireFormat.WIRETYPE_LENGTH_DELIMITED -> countWithin(input, field, depth);
                default -> input.skipField(tag);
            }
        }
    }

    /** The field that a tag begins; null if the schema has none of that number, or one of another type. */
    private static @Nullable FieldDescriptor known(Descriptor kind, int tag) {
        FieldDescriptor field = kind.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
        int type = WireFormat.getTagWireType(tag);
        boolean fits = field != null
                && (type == field.getLiteType().getWireType()
                        || (type == WireFormat.WIRETYPE_LENGTH_DELIMITED && field.isPackable()));
        return fits ? field : null;
    }

    private void countWithin(CodedInputStream input, @Nullable FieldDescriptor field, int depth) throws IOException {
        int length = input.readRawVarint32();
        if (field == null || field.getJavaType() != FieldDescriptor.JavaType.MESSAGE || depth == MAX_NESTING) {
            input.skipRawBytes(length);
        } else {
            int outer = input.pushLimit(length);
            count(input, field.getMessageType(), depth + 1);
            input.popLimit(outer);
        }
    }
}
