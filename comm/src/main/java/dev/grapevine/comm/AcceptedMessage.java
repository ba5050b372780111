package dev.grapevine.comm;

import dev.grapevine.proto.SignedGossipMessage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.gossip.Acknowledgement;
import org.hyperledger.fabric.protos.gossip.GossipMessage;

/** A message of an established link. */
final class AcceptedMessage implements ReceivedMessage {
    private final Link link;
    private final SignedGossipMessage message;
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
            link.intake().end(charge);
        }
    }

    @Override
    public SignedGossipMessage message() {
        return message;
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
                .setNonce(message.message().getNonce())
                .setAck(Acknowledgement.newBuilder().setError(error))
                .build()));
    }

    @Override
    public String toString() {
        return message + " from " + sender();
    }
}
