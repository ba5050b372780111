package dev.grapevine.node.storage;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.proto.extension.LeaseVotes;
import java.util.Optional;
import java.util.zip.CRC32C;

/** Guards a voter's file with a checksum, because a changed or missing vote could grant a lease twice. */
final class VotesEncoding {
    private VotesEncoding() {}

    static ByteString encode(LeaseVotes votes) {
        ByteString content = votes.toByteString();
        CRC32C checksum = new CRC32C();
        checksum.update(content.asReadOnlyByteBuffer());
        return LeaseVotes.newBuilder()
                .setChecksum((int) checksum.getValue())
                .build()
                .toByteString()
                .concat(content);
    }

    /** Returns nothing if the bytes are damaged. The files of earlier versions have no checksum. */
    static Optional<LeaseVotes> decode(byte[] bytes) {
        try {
            LeaseVotes stored = LeaseVotes.parseFrom(bytes);
            LeaseVotes votes = stored.toBuilder().clearChecksum().build();
            boolean isIntact = stored.hasChecksum()
                    ? encode(votes).equals(ByteString.copyFrom(bytes))
                    : stored.getUnknownFields().asMap().isEmpty();
            return isIntact ? Optional.of(votes) : Optional.empty();
        } catch (InvalidProtocolBufferException e) {
            return Optional.empty();
        }
    }
}
