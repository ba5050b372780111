package dev.grapevine.comm;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.MalformedMessageException;
import dev.grapevine.proto.SignedGossipMessage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.gossip.Acknowledgement;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.jspecify.annotations.Nullable;

/** A message of an established link. */
final class AcceptedMessage implements ReceivedMessage {
    private final Link link;
    private final ByteString wire;

    /** Null once a dense message is released: its objects are no longer counted, so a handler that queues it keeps only its bytes. */
    private volatile @Nullable SignedGossipMessage message;

    private final int charge;
    private final BiConsumer<Link, SignedGossipMessage> answers;
    private boolean held;
    private boolean released;

    /**
     * @param charge the bytes that the link's intake counts for it
     * @param answers sends over the link, or over the one that has taken its place
     */
    AcceptedMessage(Link link, SignedGossipMessage message, int charge, BiConsumer<Link, SignedGossipMessage> answers) {
        this.charge = charge;
        this.link = link;
        this.message = message;
        this.wire = message.wire();
        this.answers = answers;
    }

    /** Hands it over. Then it is done, or its link may bring the next while it is held. */
    void deliver(Consumer<AcceptedMessage> handler) {
        try {
            handler.accept(this);
        } catch (RuntimeException | Error e) {
            // No other code may know that the message is to be released, and a link that keeps a message delivers no
            // further one in the end.
            release();
            throw e;
        }
        if (held) {
            link.intake().next();
        } else {
            release();
        }
    }

    private void release() {
        if (!released) {
            released = true;
            if (message().denseBytes() > 0) {
                message = null;
            }
            link.intake().end(charge);
        }
    }

    @Override
    public SignedGossipMessage message() {
        SignedGossipMessage parsed = message;
        try {
            return parsed == null ? SignedGossipMessage.parse(wire) : parsed;
        } catch (MalformedMessageException e) {
            throw new IllegalStateException("a received message no longer parses", e);
        }
    }

    @Override
    public ConnectionInfo sender() {
        return link.remote();
    }

    @Override
    public void respond(SignedGossipMessage answer) {
        answers.accept(link, answer);
    }

    @Override
    public Runnable hold() {
        held = true;
        return this::release;
    }

    @Override
    public void acknowledge(String error) {
        respond(SignedGossipMessage.unsigned(GossipMessage.newBuilder()
                .setNonce(message().message().getNonce())
                .setAck(Acknowledgement.newBuilder().setError(error))
                .build()));
    }

    @Override
    public String toString() {
        return message + " from " + sender();
    }
}
