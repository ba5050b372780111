package dev.grapevine.gossip;

import com.google.protobuf.ByteString;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.gossip.push.PushedMessage;
import java.util.List;
import java.util.function.Consumer;

/** Takes over the messages that are about a channel from the gossip of the whole node. On the loop only. */
public interface ChannelDispatch {
    /** Handles a message or an extension about some channel, whether or not we are in it. */
    void receive(ReceivedMessage received);

    /** Begins a round of the push; the result sends a message of the round that is about a channel. */
    Consumer<PushedMessage> round();

    /** Returns the other live members of a channel, or none if it is not joined. */
    List<NetworkMember> membersOf(ByteString channel);
}
