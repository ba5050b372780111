package dev.grapevine.fuzzing;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.MalformedMessageException;
import dev.grapevine.proto.SignedGossipMessage;
import org.hyperledger.fabric.protos.gossip.GossipMessage.Tag;

/** The messages that a member of our own organisation may send to a whole node once it is linked, known and in the channel. */
final class Members implements Target.Reader {
    /** Inputs that one node is given: it remembers what it hears, and findings shall be found again. */
    private static final int INPUTS = 100;

    private LoneNode node = new LoneNode();
    private int taken;

    static Target target() {
        return new Target(GossipSeeds.all(), new Members());
    }

    @Override
    public void read(ByteString input) {
        try {
            var unused = SignedGossipMessage.parse(input);
        } catch (MalformedMessageException refused) {
            // It would end the link: that is for another target.
            return;
        }
        if (taken++ % INPUTS == 0) {
            node = new LoneNode();
            node.receive(SignedGossipMessage.signed(
                            GossipSeeds.message(Tag.EMPTY)
                                    .setConn(GossipSeeds.introduction())
                                    .build(),
                            GossipSeeds.SENDER)
                    .wire());
            node.receive(GossipSeeds.signed(GossipSeeds.message(Tag.EMPTY).setAliveMsg(GossipSeeds.alive()))
                    .wire());
            node.receive(GossipSeeds.signed(GossipSeeds.message(Tag.CHAN_OR_ORG).setStateInfo(GossipSeeds.stateInfo()))
                    .wire());
        }
        node.receive(input);
    }
}
