package dev.grapevine.proto.compression;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.proto.BoundedParser;
import dev.grapevine.proto.MalformedMessageException;
import dev.grapevine.proto.SignedGossipMessage;
import org.hyperledger.fabric.protos.gossip.Envelope;
import org.hyperledger.fabric.protos.gossip.GossipMessage;

/**
 * A frame whose envelope has the {@link CompressedBytes} of a gossip message as its payload. Only blocks without private data travel so, in a
 * data message or a state response.
 */
public final class CompressedFrame {
    /** A receiver expands at most this many bytes for each byte that it was sent. Real blocks stay below a third of that. */
    static final int MAX_RATIO = 32;

    private static final byte PAYLOAD_TAG = 0x0a;
    private static final int MAX_LENGTH_BYTES = 5;

    private final Envelope envelope;
    private final int expandedSize;

    private CompressedFrame(Envelope envelope, int expandedSize) {
        this.envelope = envelope;
        this.expandedSize = expandedSize;
    }

    /** Whether a message is of a kind and a size that may be compressed. */
    public static boolean isEligible(SignedGossipMessage message) {
        return CompressedBytes.isEligible(message.envelope().getPayload().size()) && hasOnlyBlocks(message.message());
    }

    private static boolean hasOnlyBlocks(GossipMessage message) {
        return switch (message.getContentCase()) {
            case DATA_MSG -> message.getDataMsg().getPayload().getPrivateDataCount() == 0;
            case STATE_RESPONSE ->
                message.getStateResponse().getPayloadsList().stream()
                        .allMatch(payload -> payload.getPrivateDataCount() == 0);
            default -> false;
        };
    }

    /** Returns the message with a compressed form, or as it is if it is to travel uncompressed. This is work for a worker. */
    public static SignedGossipMessage compress(SignedGossipMessage message) {
        if (!isEligible(message)) {
            return message;
        }
        ByteString payload = message.envelope().getPayload();
        return CompressedBytes.compress(payload.toByteArray())
                .filter(compressed -> isWithinRatio(compressed.length, payload.size()))
                .map(compressed -> message.withCompressed(UnsafeByteOperations.unsafeWrap(compressed)))
                .orElse(message);
    }

    private static boolean isWithinRatio(long compressed, int expanded) {
        return expanded <= compressed * MAX_RATIO;
    }

    /** Whether a frame begins with a compressed payload. Only its first bytes are read. */
    public static boolean isCompressed(ByteString frame) {
        if (frame.size() <= 1 + MAX_LENGTH_BYTES || frame.byteAt(0) != PAYLOAD_TAG) {
            return false;
        }
        int last = 1;
        while (last < MAX_LENGTH_BYTES && frame.byteAt(last) < 0) {
            last++;
        }
        return frame.byteAt(last + 1) == 0;
    }

    /**
     * Reads the envelope and the size that its payload declares. Nothing is expanded.
     *
     * @throws MalformedMessageException if the frame is no envelope, or the size exceeds a limit
     */
    public static CompressedFrame parse(ByteString frame) throws MalformedMessageException {
        try {
            Envelope envelope = BoundedParser.parse(frame, Envelope.getDefaultInstance());
            ByteString payload = envelope.getPayload();
            // A second payload would replace the first, and a relay would keep the unused one in memory.
            if (envelope.getSerializedSize() != frame.size()) {
                throw new MalformedMessageException("a compressed envelope repeats a field");
            }
            int size = CompressedBytes.expandedSize(payload.asReadOnlyByteBuffer());
            if (!isWithinRatio(payload.size(), size)) {
                throw new MalformedMessageException(payload.size() + " compressed bytes declare " + size
                        + " bytes, which is more than " + MAX_RATIO + " times as many");
            }
            return new CompressedFrame(envelope, size);
        } catch (InvalidProtocolBufferException e) {
            throw new MalformedMessageException("not a compressed envelope", e);
        }
    }

    /** The bytes that {@link #expand} will allocate. */
    public int expandedSize() {
        return expandedSize;
    }

    /**
     * Returns the message, which keeps the compressed bytes for forwarding. This is work for a worker.
     *
     * @throws MalformedMessageException if the payload does not expand as declared, or is not a message that may be compressed
     */
    public SignedGossipMessage expand() throws MalformedMessageException {
        SignedGossipMessage message;
        try {
            message = SignedGossipMessage.sharing(envelope.toBuilder()
                    .setPayload(CompressedBytes.expand(envelope.getPayload()))
                    .build());
        } catch (InvalidProtocolBufferException e) {
            throw new MalformedMessageException("the envelope's payload does not expand", e);
        }
        // A relay forwards these bytes, and a peer without the native library would blame the relay for them.
        if (!CompressedBytes.endsProperly(envelope.getPayload())) {
            throw new MalformedMessageException("the compressed payload ends with too few literals");
        }
        if (!hasOnlyBlocks(message.message())) {
            throw new MalformedMessageException("only blocks without private data may be compressed, not " + message);
        }
        return message.withCompressed(envelope.getPayload());
    }
}
