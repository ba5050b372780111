package dev.grapevine.proto;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import dev.grapevine.proto.extension.CapabilityMark;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.gossip.AliveMessage;
import org.hyperledger.fabric.protos.gossip.ConnEstablish;

/**
 * The capability mark: how a Grapevine peer tells another that it speaks more than Fabric's protocol. It is an unknown
 * field of ConnEstablish and AliveMessage, which Go peers accept and pass on.
 */
public final class Capability {
    /** Field number of the mark in both messages; far from anything Fabric numbers. */
    public static final int FIELD = 1000;

    /** Revision of the extension protocol that this build speaks. */
    public static final int REVISION = 4;

    /** A peer announces this revision in its alive message if it takes no part in shared data. */
    public static final int WITHOUT_SHARED_DATA = 1;

    private static final UnknownFieldSet OURS =
            field(CapabilityMark.newBuilder().setRevision(REVISION));

    private Capability() {}

    private static UnknownFieldSet field(CapabilityMark.Builder content) {
        ByteString mark = content.build().toByteString();
        return UnknownFieldSet.newBuilder()
                .addField(
                        FIELD,
                        UnknownFieldSet.Field.newBuilder()
                                .addLengthDelimited(mark)
                                .build())
                .build();
    }

    public static ConnEstablish.Builder mark(ConnEstablish.Builder message) {
        return message.mergeUnknownFields(OURS);
    }

    /**
     * Adds our mark to the introduction of a probe that wants to know whether we can be reached.
     *
     * @param addresses at which we say to listen
     */
    public static ConnEstablish.Builder mark(ConnEstablish.Builder message, List<String> addresses) {
        return message.mergeUnknownFields(
                field(CapabilityMark.newBuilder().setRevision(REVISION).addAllDialBack(addresses)));
    }

    /** The addresses at which a probe wants to be dialled; none for most. */
    public static List<String> dialBack(ConnEstablish message) {
        return mark(message.getUnknownFields())
                .<List<String>>map(CapabilityMark::getDialBackList)
                .orElse(List.of());
    }

    /**
     * Adds our mark.
     *
     * @param revision that this peer wants to speak
     * @param news sequence number of the last alive message that said anything new; 0 if this one does
     */
    public static AliveMessage.Builder mark(AliveMessage.Builder message, int revision, long news) {
        return message.mergeUnknownFields(
                field(CapabilityMark.newBuilder().setRevision(revision).setNews(news)));
    }

    /** The extension revision the sender speaks; 0 for a plain Fabric peer or a mark that does not parse. */
    public static int revision(ConnEstablish message) {
        return revision(message.getUnknownFields());
    }

    /** The extension revision the sender speaks; 0 for a plain Fabric peer or a mark that does not parse. */
    public static int revision(AliveMessage message) {
        return revision(message.getUnknownFields());
    }

    /** Sequence number of the last alive message that said anything new; 0 if this one does, or the sender is a plain Fabric peer. */
    public static long news(AliveMessage message) {
        return mark(message.getUnknownFields()).map(CapabilityMark::getNews).orElse(0L);
    }

    private static int revision(UnknownFieldSet fields) {
        return mark(fields).map(CapabilityMark::getRevision).orElse(0);
    }

    private static Optional<CapabilityMark> mark(UnknownFieldSet fields) {
        List<ByteString> marks = fields.getField(FIELD).getLengthDelimitedList();
        return marks.isEmpty() ? Optional.empty() : parse(marks.get(marks.size() - 1));
    }

    private static Optional<CapabilityMark> parse(ByteString mark) {
        try {
            return Optional.of(CapabilityMark.parseFrom(mark));
        } catch (InvalidProtocolBufferException e) {
            return Optional.empty();
        }
    }
}
