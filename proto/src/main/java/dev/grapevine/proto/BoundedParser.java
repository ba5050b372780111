package dev.grapevine.proto;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Parses what others have sent. A parser makes an object of each element, and an empty one takes two bytes: 90 MB would become some
 * gigabytes. So the fields are counted before anything is made of them. Every honest message stays far below the limit.
 *
 * <p>An unknown field counts as 50 fields.
 */
public final class BoundedParser {
    /** Fields that any message may have. */
    private static final int FREE_FIELDS = 5_000;
    /** A larger one may have one more for so many bytes. */
    private static final int BYTES_PER_FIELD = 32;
    /** The cost of a field that the schema does not know: it is kept, in several objects. */
    private static final int UNKNOWN = 50;
    /** Messages within messages, as Java's parser has it. */
    private static final int MAX_NESTING = 100;

    private final int limit;
    private long fields;

    private BoundedParser(int size) {
        this.limit = FREE_FIELDS + size / BYTES_PER_FIELD;
    }

    /**
     * Parses a message whose byte strings share memory with {@code bytes}.
     *
     * @param kind the default instance of what it should be
     * @throws InvalidProtocolBufferException if it is malformed, ends early, or has too many fields for its size
     */
    public static <T extends Message> T parse(ByteString bytes, T kind) throws InvalidProtocolBufferException {
        check(bytes, kind.getDescriptorForType());
        CodedInputStream input = bytes.newCodedInput();
        input.enableAliasing(true);
        input.setRecursionLimit(MAX_NESTING);
        @SuppressWarnings("unchecked") // the parser of a message makes messages of its kind
        T message = (T) kind.getParserForType().parseFrom(input);
        // A parser stops at the end of a group that was never begun, and takes no notice of what follows.
        input.checkLastTagWas(0);
        return message;
    }

    private static void check(ByteString bytes, Descriptor kind) throws InvalidProtocolBufferException {
        BoundedParser parser = new BoundedParser(bytes.size());
        try {
            parser.count(bytes.newCodedInput(), kind, 0);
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
                throw new InvalidProtocolBufferException("the message has too many protobuf fields for its size");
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
