package dev.grapevine.replication.privdata;

import com.google.protobuf.ByteString;
import dev.grapevine.comm.ConnectionInfo;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.proto.SignedGossipMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.gossip.GossipMessage;

/** A message that has come, and how it was answered. */
final class Received implements ReceivedMessage {
    final List<String> acknowledgements = new ArrayList<>();
    final List<GossipMessage> answers = new ArrayList<>();
    int held;
    Consumer<GossipMessage> onAnswer = answer -> {};
    private final GossipMessage message;
    private final SigningIdentity sender;

    Received(GossipMessage message, SigningIdentity sender) {
        this.message = message;
        this.sender = sender;
    }

    @Override
    public SignedGossipMessage message() {
        return SignedGossipMessage.unsigned(message);
    }

    @Override
    public ConnectionInfo sender() {
        return new ConnectionInfo(
                sender.pkiId(), sender.serialized(), sender.mspId(), ByteString.EMPTY, ByteString.EMPTY, 0, "there");
    }

    @Override
    public void respond(SignedGossipMessage answer) {
        answers.add(answer.message());
        onAnswer.accept(answer.message());
    }

    @Override
    public Runnable hold() {
        held++;
        return () -> held--;
    }

    @Override
    public void acknowledge(String error) {
        acknowledgements.add(error);
    }
}
