package dev.grapevine.fuzzing;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.Capability;
import dev.grapevine.proto.Extensions;
import dev.grapevine.proto.MalformedMessageException;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.TagLegality;
import dev.grapevine.proto.compression.CompressedFrame;
import dev.grapevine.proto.extension.Route;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.gossip.DataMessage;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.Payload;

/** One frame of a gossip stream, and all that may be asked of the message in it. */
final class Frames {
    private Frames() {}

    static Target target() {
        List<ByteString> seeds = new ArrayList<>(GossipSeeds.all());
        seeds.addAll(Recorded.files("messages", ".bin"));
        seeds.add(compressedBlock());
        return new Target(seeds, Frames::read);
    }

    private static ByteString compressedBlock() {
        String text = IntStream.range(0, 300)
                .mapToObj(line -> "a line of a block, " + line)
                .collect(Collectors.joining());
        Payload.Builder block = Payload.newBuilder().setData(ByteString.copyFromUtf8(text));
        return CompressedFrame.compress(SignedGossipMessage.unsigned(GossipMessage.newBuilder()
                        .setDataMsg(DataMessage.newBuilder().setPayload(block))
                        .build()))
                .compressedWire();
    }

    private static void read(ByteString input) {
        SignedGossipMessage message;
        try {
            message = CompressedFrame.isCompressed(input)
                    ? CompressedFrame.parse(input).expand()
                    : SignedGossipMessage.parse(input);
        } catch (MalformedMessageException refused) {
            return;
        }
        require(
                CompressedFrame.isCompressed(input) || message.wire().equals(input),
                "a message that is passed on is not what came");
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
