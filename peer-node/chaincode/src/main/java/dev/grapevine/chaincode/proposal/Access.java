package dev.grapevine.chaincode.proposal;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.proto.Rejection;
import java.util.Optional;

/** Who may do what, by the configurations of the channels and the peer's own organisation. Safe from any thread. */
public interface Access {
    /**
     * Why a caller is no member of a channel, or has not signed, in Fabric's words; empty if all is well.
     *
     * @param channel empty for the peer's own organisation
     */
    Optional<Rejection> checkMember(String channel, SignedData caller);

    /** Why a caller is no administrator of the peer's own organisation; empty for an administrator. */
    Optional<Rejection> checkLocalAdmin(SignedData caller);

    /**
     * Why a caller may not use a resource of a channel; empty if the caller may.
     *
     * @param resource Fabric's name of the resource, such as {@code peer/Propose}
     * @param identity of a caller whose signature {@link #checkMember} has verified; it is not verified a second time
     */
    Optional<Rejection> checkRight(String channel, String resource, ByteString identity);

    /** Whether the caller has signed with this peer's own identity. */
    default boolean isThisPeer(SignedData caller) {
        return false;
    }
}
