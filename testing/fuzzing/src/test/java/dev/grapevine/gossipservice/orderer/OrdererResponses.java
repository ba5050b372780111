package dev.grapevine.gossipservice.orderer;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.MalformedMessageException;

/** Lets a fuzzer of this package's neighbours say what an ordering service says. */
public final class OrdererResponses {
    private OrdererResponses() {}

    /** Takes a DeliverResponse apart, or refuses it. */
    public static void read(ByteString response) {
        try {
            var unused = DeliverFrame.parse(response);
        } catch (MalformedMessageException refused) {
            // The stream is ended for it.
        }
    }
}
