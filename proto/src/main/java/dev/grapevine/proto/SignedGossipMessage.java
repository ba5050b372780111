package dev.grapevine.proto;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.WireFormat;
import dev.grapevine.base.large.LargeArrays;
import dev.grapevine.base.large.Ropes;
import dev.grapevine.base.memory.Account;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import dev.grapevine.proto.extension.Extension;
import dev.grapevine.proto.extension.Route;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.hyperledger.fabric.protos.gossip.Envelope;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.Secret;
import org.hyperledger.fabric.protos.gossip.SecretEnvelope;
import org.jspecify.annotations.Nullable;

/**
 * A gossip message together with its serialised envelope.
 *
 * <p>The envelope is parsed once, on arrival. A signature covers the payload exactly as it was transmitted, so another
 * peer's message is forwarded as {@link #wire()} and is never serialised again.
 */
@PublicApi
public final class SignedGossipMessage {
    /** Bytes from which on it pays to share a payload instead of copying it. */
    private static final int LARGE_PAYLOAD = 4096;

    private final ByteString wire;
    private final Envelope envelope;
    private final GossipMessage message;
    private final Optional<Extension> extension;

    /** The message that a message with a route was made of; null if it came with it. */
    private final @Nullable SignedGossipMessage bare;

    /** The payload in compressed form; empty if there is none. */
    private final ByteString compressed;

    private @Nullable Object reading;

    /** Set only while the message is parsed. */
    private long denseBytes;

    private SignedGossipMessage(ByteString wire, Envelope envelope, GossipMessage message) {
        this(wire, envelope, message, null, ByteString.EMPTY);
    }

    private SignedGossipMessage(
            ByteString wire,
            Envelope envelope,
            GossipMessage message,
            @Nullable SignedGossipMessage bare,
            ByteString compressed) {
        this.compressed = compressed;
        this.bare = bare;
        this.wire = wire;
        this.envelope = envelope;
        this.message = message;
        this.extension = Extensions.of(message);
    }

    /**
     * Parses one frame of an authenticated peer. The caller must count {@link #denseBytes} while it holds the message.
     *
     * @throws MalformedMessageException if the frame is no envelope or its payload no gossip message
     */
    @Internal
    public static SignedGossipMessage parse(ByteString wire) throws MalformedMessageException {
        return parse(wire, Account.GOSSIP_RECEIVED.quota().limit());
    }

    /**
     * Parses the frame of a peer that has not authenticated.
     *
     * @throws MalformedMessageException if the frame is no gossip message, or a dense one
     */
    @Internal
    public static SignedGossipMessage parseHandshake(ByteString wire) throws MalformedMessageException {
        return parse(wire, 0);
    }

    /** @param room the heap that the objects of a dense message may take */
    static SignedGossipMessage parse(ByteString wire, long room) throws MalformedMessageException {
        try {
            return of(wire, BoundedParser.parse(wire, Envelope.getDefaultInstance()), room);
        } catch (InvalidProtocolBufferException e) {
            throw new MalformedMessageException("not a gossip envelope", e);
        }
    }

    /**
     * Wraps an envelope that came inside another message.
     *
     * @throws MalformedMessageException if its payload is no gossip message
     */
    @Internal
    public static SignedGossipMessage of(Envelope envelope) throws MalformedMessageException {
        return of(envelope.toByteString(), envelope, MessageSize.STATEMENT_OBJECTS);
    }

    /**
     * As {@link #of(Envelope)}, but a large payload is not copied.
     *
     * @throws MalformedMessageException if its payload is no gossip message
     */
    @Internal
    public static SignedGossipMessage sharing(Envelope envelope) throws MalformedMessageException {
        return of(wireOf(envelope), envelope, MessageSize.STATEMENT_OBJECTS);
    }

    private static SignedGossipMessage of(ByteString wire, Envelope envelope, long room)
            throws MalformedMessageException {
        try {
            ByteString payload = envelope.getPayload();
            MessageSize.check(wire, payload);
            long[] dense = {0};
            GossipMessage message = BoundedParser.parse(payload, GossipMessage.getDefaultInstance(), bytes -> {
                dense[0] = bytes;
                return bytes <= Math.min(room, MessageSize.objectLimit(payload));
            });
            SignedGossipMessage parsed = new SignedGossipMessage(wire, envelope, message);
            parsed.denseBytes = dense[0];
            return parsed;
        } catch (InvalidProtocolBufferException e) {
            throw new MalformedMessageException("the envelope's payload is not a gossip message", e);
        }
    }

    /** Wraps a message without a signature, as Fabric does for blocks and wherever the stream proves the origin. */
    public static SignedGossipMessage unsigned(GossipMessage message) {
        if (message.getSerializedSize() >= LargeArrays.LARGE) {
            return build(Ropes.of(message), message, ByteString.EMPTY);
        }
        ByteString payload = message.toByteString();
        return build(payload, payload.size() < LARGE_PAYLOAD ? message : sharing(payload, message), ByteString.EMPTY);
    }

    /** The message, sharing the bytes of its payload so that they are not held twice. */
    private static GossipMessage sharing(ByteString payload, GossipMessage message) {
        try {
            return BoundedParser.parseTrusted(payload, GossipMessage.getDefaultInstance());
        } catch (InvalidProtocolBufferException e) {
            // The message is nested more deeply than a reader accepts; the reader will tell the sender.
            return message;
        }
    }

    /** A message of our own, signed. */
    @Internal
    public static SignedGossipMessage signed(GossipMessage message, PayloadSigner signer) {
        ByteString payload = message.toByteString();
        return build(payload, message, signer.sign(payload));
    }

    /** A message of our own, from its serialised form and the signature over that. */
    @Internal
    public static SignedGossipMessage build(ByteString payload, GossipMessage message, ByteString signature) {
        Envelope envelope = Envelope.newBuilder()
                .setPayload(payload)
                .setSignature(signature)
                .build();
        return new SignedGossipMessage(wireOf(envelope), envelope, message);
    }

    /** The envelope's bytes; a large payload becomes part of them as it is, instead of being copied. */
    private static ByteString wireOf(Envelope envelope) {
        ByteString payload = envelope.getPayload();
        if (payload.size() < LARGE_PAYLOAD) {
            return envelope.toByteString();
        }
        ByteString rest = envelope.toBuilder().clearPayload().build().toByteString();
        return payloadHeader(payload.size()).concat(payload).concat(rest);
    }

    /** The tag and the length that go before the payload, which is the first field of an envelope. */
    private static ByteString payloadHeader(int length) {
        return Varint.of((Envelope.PAYLOAD_FIELD_NUMBER << 3) | WireFormat.WIRETYPE_LENGTH_DELIMITED)
                .concat(Varint.of(length));
    }

    /** This message with a signed secret beside it: the endpoint meant for the eyes of our own organisation. */
    @Internal
    public SignedGossipMessage withSecret(String internalEndpoint, PayloadSigner signer) {
        ByteString payload = secret(internalEndpoint);
        return withSecret(payload, signer.sign(payload));
    }

    /** This message with a {@link #secret} that has been signed. */
    @Internal
    public SignedGossipMessage withSecret(ByteString payload, ByteString signature) {
        Envelope with = envelope.toBuilder()
                .setSecretEnvelope(
                        SecretEnvelope.newBuilder().setPayload(payload).setSignature(signature))
                .build();
        return new SignedGossipMessage(with.toByteString(), with, message);
    }

    /** The payload of a secret envelope. */
    @Internal
    public static ByteString secret(String internalEndpoint) {
        return Secret.newBuilder().setInternalEndpoint(internalEndpoint).build().toByteString();
    }

    /** This message without its secret envelope; payload and signature stay as they are. */
    @Internal
    public SignedGossipMessage withoutSecret() {
        if (!envelope.hasSecretEnvelope()) {
            return this;
        }
        Envelope without = envelope.toBuilder().clearSecretEnvelope().build();
        return new SignedGossipMessage(without.toByteString(), without, message);
    }

    /**
     * This message with a route beside its payload, which is neither touched nor copied; in place of any other.
     *
     * @param route the part of the ring that the receiver has to see to
     */
    @Internal
    public SignedGossipMessage withRoute(Route route) {
        SignedGossipMessage routeless = withoutRoute();
        UnknownFieldSet field = UnknownFieldSet.newBuilder()
                .addField(
                        Capability.FIELD,
                        UnknownFieldSet.Field.newBuilder()
                                .addLengthDelimited(route.toByteString())
                                .build())
                .build();
        Envelope with = routeless.envelope.toBuilder().setUnknownFields(field).build();
        return new SignedGossipMessage(
                routeless.wire.concat(field.toByteString()), with, message, routeless, compressed);
    }

    /** This message without its route, and without any other field that Fabric does not know beside the payload. */
    @Internal
    public SignedGossipMessage withoutRoute() {
        if (envelope.getUnknownFields().asMap().isEmpty()) {
            return this;
        }
        if (bare != null) {
            return bare;
        }
        Envelope without = envelope.toBuilder()
                .setUnknownFields(UnknownFieldSet.getDefaultInstance())
                .build();
        return new SignedGossipMessage(wireOf(without), without, message, null, compressed);
    }

    /** The route it came with; empty if there is none or it does not parse. */
    @Internal
    public Optional<Route> route() {
        List<ByteString> found =
                envelope.getUnknownFields().getField(Capability.FIELD).getLengthDelimitedList();
        try {
            return found.isEmpty() ? Optional.empty() : Optional.of(Route.parseFrom(found.get(found.size() - 1)));
        } catch (InvalidProtocolBufferException e) {
            return Optional.empty();
        }
    }

    /** Returns the serialised envelope as it was received, and as it is forwarded. */
    public ByteString wire() {
        return wire;
    }

    /** This message with a compressed form of its payload, which stays with it when its route changes. */
    @Internal
    public SignedGossipMessage withCompressed(ByteString payload) {
        return new SignedGossipMessage(wire, envelope, message, null, payload);
    }

    /** The size of the compressed form that is held beside {@link #wire}; 0 if there is none. */
    @Internal
    public int compressedSize() {
        return compressed.size();
    }

    /** The serialised envelope for a peer that accepts compressed blocks. Without a compressed form, this is {@link #wire}. */
    @Internal
    public ByteString compressedWire() {
        return compressed.isEmpty()
                ? wire
                : wireOf(envelope.toBuilder().setPayload(compressed).build());
    }

    public Envelope envelope() {
        return envelope;
    }

    public GossipMessage message() {
        return message;
    }

    public GossipMessage.ContentCase type() {
        return message.getContentCase();
    }

    /** The message's content beyond Fabric's protocol, if its Fabric content is Empty; see {@link Extensions}. */
    @Internal
    public Optional<Extension> extension() {
        return extension;
    }

    /** Whether it holds blocks, or what blocks are made of. */
    @Internal
    public boolean carriesBlocks() {
        return switch (type()) {
            case DATA_MSG, DATA_UPDATE, STATE_RESPONSE -> true;
            case EMPTY -> extension.filter(Extensions::isBulk).isPresent();
            default -> false;
        };
    }

    /**
     * A reader's own view of this message; made once, as long as all make the same kind of view. Threads that ask at once may each
     * make one.
     *
     * @param kind of an immutable object, all fields of which are final
     */
    @Internal
    public <T> T reading(Class<T> kind, Function<SignedGossipMessage, T> reader) {
        Object known = reading;
        if (kind.isInstance(known)) {
            return kind.cast(known);
        }
        T made = reader.apply(this);
        reading = made;
        return made;
    }

    /** Size of the serialised envelope, in bytes. */
    public int size() {
        return wire.size();
    }

    /** Returns the heap that the objects of a parsed message take if it is dense, and otherwise 0. */
    @Internal
    public long denseBytes() {
        return denseBytes;
    }

    public boolean isSigned() {
        return !envelope.getSignature().isEmpty();
    }

    /** The internal endpoint in the secret envelope; empty when there is none or it does not parse. */
    public Optional<String> internalEndpoint() {
        if (!envelope.hasSecretEnvelope()) {
            return Optional.empty();
        }
        try {
            String endpoint =
                    Secret.parseFrom(envelope.getSecretEnvelope().getPayload()).getInternalEndpoint();
            return endpoint.isEmpty() ? Optional.empty() : Optional.of(endpoint);
        } catch (InvalidProtocolBufferException e) {
            return Optional.empty();
        }
    }

    /**
     * Whether payload and signature are present and valid under one identity, and so is the secret envelope if there is
     * one: a secret that does not verify spoils the whole message, as in Fabric.
     */
    @Internal
    public boolean verify(PayloadVerifier verifier) {
        if (!verify(verifier, envelope.getSignature(), envelope.getPayload())) {
            return false;
        }
        SecretEnvelope secret = envelope.getSecretEnvelope();
        return !envelope.hasSecretEnvelope() || verify(verifier, secret.getSignature(), secret.getPayload());
    }

    private static boolean verify(PayloadVerifier verifier, ByteString signature, ByteString payload) {
        return !signature.isEmpty() && !payload.isEmpty() && verifier.verify(signature, payload);
    }

    /** Type, tag and size; never the content. */
    @Override
    public String toString() {
        return type() + "[" + message.getTag() + ", " + size() + " bytes]";
    }
}
