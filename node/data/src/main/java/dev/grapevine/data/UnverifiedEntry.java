package dev.grapevine.data;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.Sha256;
import dev.grapevine.proto.BoundedParser;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.extension.DataContent;
import dev.grapevine.proto.extension.DataEntry;

/**
 * An entry whose signature nobody has checked yet.
 *
 * @param name of the entry among peers: the first eight bytes of the SHA-256 of its content
 */
record UnverifiedEntry(DataEntry signed, DataContent content, PkiId writer, long name, Reading reading) {
    /** Begins with a byte with which no protobuf message can begin, so that no other signature of a peer passes for one of an entry. */
    private static final ByteString PREFIX = ByteString.copyFromUtf8("Grapevine entry");

    static Verdict<UnverifiedEntry> of(DataEntry signed) {
        try {
            DataContent content = BoundedParser.parse(signed.getContent(), DataContent.getDefaultInstance());
            if (!VersionVector.isWellFormed(content.getOverruledList())) {
                return Verdict.rejected("malformed-entry", "its list of superseded versions is malformed or too long");
            }
            return content.getWriter().size() == Sha256.LENGTH
                    ? Verdict.accepted(new UnverifiedEntry(
                            signed,
                            content,
                            new PkiId(content.getWriter()),
                            nameOf(signed.getContent()),
                            Reading.of(content.getName())))
                    : Verdict.rejected("malformed-entry", "its writer is not a PKI-ID");
        } catch (InvalidProtocolBufferException e) {
            return Verdict.rejected("malformed-entry", "not a DataContent: " + e.getMessage());
        }
    }

    static ByteString signedBytes(ByteString content) {
        return PREFIX.concat(content);
    }

    private static long nameOf(ByteString content) {
        return new PkiId(Sha256.of(content)).lead();
    }

    /** See {@link Entry#origin()}. */
    long origin() {
        return content.getOrigin() == 0 ? writer.lead() : content.getOrigin();
    }

    boolean hasSerial() {
        return content.getSerial() > 0 && content.getSerial() < Long.MAX_VALUE;
    }

    /** Identifies the write, whoever has signed it. A write of an earlier release is identified by its origin and version. */
    long serial() {
        return hasSerial() ? content.getSerial() : Math.floorMod(origin() + content.getVersion(), Long.MAX_VALUE);
    }

    /** Whether this entry takes the place of another one under the same key. */
    boolean replaces(UnverifiedEntry other) {
        if (!isLaterThan(other)) {
            return false;
        }
        if (!writer.equals(other.writer)) {
            return reading == Reading.RETIRED && SerialRanges.covers(content.getValue(), other.content.getValue());
        }
        // One heir may have to carry both an addition and a concurrent removal.
        return reading != Reading.SET
                || origin() == other.origin()
                || VersionVector.of(content.getOverruledList()).contains(other);
    }

    private boolean isLaterThan(UnverifiedEntry other) {
        int order = Long.compareUnsigned(content.getVersion(), other.content.getVersion());
        order = order == 0 ? Long.compareUnsigned(content.getEnd(), other.content.getEnd()) : order;
        return order == 0 ? Long.compareUnsigned(name, other.name) > 0 : order > 0;
    }

    int size() {
        return signed.getSerializedSize();
    }
}
