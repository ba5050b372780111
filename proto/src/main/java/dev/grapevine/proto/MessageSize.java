package dev.grapevine.proto;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.function.ToIntFunction;
import org.hyperledger.fabric.protos.gossip.GossipMessage.ContentCase;

/**
 * How large a message of each type may be: only blocks, and private data, need to be as large as the transport lets them. Looks at
 * the fields of the outermost message and makes nothing of them.
 *
 * <p>A gossip request or a message about one peer may have 256 KiB, pull digests and requests 1 MiB, membership and
 * state info responses and requests for private data 33 MiB, and an envelope without its payload 16 KiB. A larger one closes the connection.
 */
final class MessageSize {
    /** The limit of a message about one peer, and of a request. */
    static final int STATEMENT = 256 << 10;
    /** Of lists of numbers or hashes. */
    static final int DIGESTS = 1 << 20;
    /** Of lists about many peers or write sets: a third of Fabric's largest message, and what is around it. */
    static final int LIST = 33 << 20;
    /** Of all that an envelope holds besides its payload: signatures, a secret endpoint, a route. */
    static final int AROUND = 16 << 10;

    /** The heap for the objects of a dense statement. It holds a field for every four bytes of the largest statement. */
    static final int STATEMENT_OBJECTS = 4 << 20;

    /** Fields of the outermost message that are looked at; there are five kinds. */
    private static final int MAX_FIELDS = 100;

    private MessageSize() {}

    /**
     * Checks a gossip message that has not been parsed.
     *
     * @param wire the envelope around it
     * @throws InvalidProtocolBufferException if it is malformed, or larger than any of its type needs to be
     */
    static void check(ByteString wire, ByteString message) throws InvalidProtocolBufferException {
        if (wire.size() - message.size() > AROUND) {
            throw new InvalidProtocolBufferException(
                    "the envelope has more than " + AROUND + " bytes besides its payload");
        }
        if (message.size() > STATEMENT && message.size() > limit(message, MessageSize::of)) {
            throw new InvalidProtocolBufferException(
                    message.size() + " bytes exceed the size limit of this message type");
        }
    }

    /** Returns the heap that the objects of a dense message may take, as far as its type decides. */
    static int objectLimit(ByteString message) {
        try {
            return limit(message, MessageSize::objectsOf);
        } catch (InvalidProtocolBufferException e) {
            return 0;
        }
    }

    /** Only these types have long lists of short records. Blocks are left out, because their holders count only their bytes. */
    private static int objectsOf(ContentCase content) {
        return switch (content) {
            case PRIVATEREQ, PRIVATERES, PRIVATE_DATA, DATA_DIG, DATA_REQ -> Integer.MAX_VALUE;
            case STATE_INFO, EMPTY -> STATEMENT_OBJECTS;
            default -> 0;
        };
    }

    /** The limit of the message's content; of several contents, which no honest peer sends, the smallest limit. */
    private static int limit(ByteString message, ToIntFunction<ContentCase> ofType)
            throws InvalidProtocolBufferException {
        int limit = Integer.MAX_VALUE;
        boolean hasContent = false;
        int fields = 0;
        try {
            CodedInputStream input = message.newCodedInput();
            for (int tag = input.readTag(); tag != 0; tag = input.readTag()) {
                ContentCase content = ContentCase.forNumber(WireFormat.getTagFieldNumber(tag));
                hasContent |= content != null;
                limit = content == null ? limit : Math.min(limit, ofType.applyAsInt(content));
                input.skipField(tag);
                if (++fields > MAX_FIELDS) {
                    return STATEMENT;
                }
            }
            return hasContent ? limit : STATEMENT;
        } catch (InvalidProtocolBufferException e) {
            throw e;
        } catch (IOException e) {
            throw new InvalidProtocolBufferException(e);
        }
    }

    private static int of(ContentCase content) {
        return switch (content) {
            case DATA_MSG, DATA_UPDATE, STATE_RESPONSE, PRIVATE_DATA, PRIVATERES -> Integer.MAX_VALUE;
            case MEM_RES, STATE_SNAPSHOT, PRIVATEREQ -> LIST;
            case DATA_DIG, DATA_REQ -> DIGESTS;
            default -> STATEMENT;
        };
    }
}
