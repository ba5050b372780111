package dev.grapevine.fuzzing;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.Capability;
import dev.grapevine.proto.Extensions;
import dev.grapevine.proto.MalformedMessageException;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.TagLegality;
import dev.grapevine.proto.extension.Route;
import java.util.ArrayList;
import java.util.List;

/** One frame of a gossip stream, and all that may be asked of the message in it. */
final class Frames {
    private Frames() {}

    static Target target() {
        List<ByteString> seeds = new ArrayList<>(GossipSeeds.all());
        seeds.addAll(Recorded.files("messages", ".bin"));
        return new Target(seeds, Frames::read);
    }

    private static void read(ByteString input) {
        SignedGossipMessage message;
        try {
            message = SignedGossipMessage.parse(input);
        } catch (MalformedMessageException refused) {
            return;
        }
        require(message.wire().equals(input), "a message that is passed on is not what came");
        require(
                message.verify((signature, payload) -> true)
                        || !message.toString().isEmpty(),
                "no description");
        var unused = List.of(
                message.route(),
                message.internalEndpoint(),
                message.carriesBlocks(),
                message.withoutSecret().size(),
                message.withoutRoute().size(),
                message.withRoute(Route.getDefaultInstance()).size(),
                TagLegality.isLegal(message.message()),
                TagLegality.pullType(message.message()),
                TagLegality.isChannelRestricted(message.message()),
                Capability.revision(message.message().getAliveMsg()),
                Capability.revision(message.message().getConn()));
        message.extension().ifPresent(extension -> {
            var unusedSubject = List.of(
                    Extensions.subject(extension),
                    Extensions.isBulk(extension),
                    Extensions.hasLegalTag(message, extension));
        });
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new AssertionError(otherwise);
        }
    }
}
