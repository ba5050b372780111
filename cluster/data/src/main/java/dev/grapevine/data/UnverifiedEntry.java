package dev.grapevine.data;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.proto.BoundedParser;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Sha256;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.extension.DataContent;
import dev.grapevine.proto.extension.DataEntry;

/**
 * An entry whose signature nobody has checked yet.
 *
 * @param name of the entry among peers: the first eight bytes of the SHA-256 of its content
 */
record UnverifiedEntry(DataEntry signed, DataContent content, PkiId writer, long name) {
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
                            signed, content, new PkiId(content.getWriter()), nameOf(signed.getContent())))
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

    /** Whether this is to stay where one writer said both under one key. */
    boolean replaces(UnverifiedEntry other) {
        int order = Long.compareUnsigned(content.getVersion(), other.content.getVersion());
        order = order == 0 ? Long.compareUnsigned(content.getEnd(), other.content.getEnd()) : order;
        return order == 0 ? Long.compareUnsigned(name, other.name) > 0 : order > 0;
    }

    int size() {
        return signed.getSerializedSize();
    }
}
