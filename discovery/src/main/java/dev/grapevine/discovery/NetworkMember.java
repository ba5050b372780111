package dev.grapevine.discovery;

import com.google.protobuf.ByteString;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.api.PublicApi;

/**
 * A peer as its last alive message describes it.
 *
 * @param endpoint the external endpoint, which all organisations see. It may be empty
 * @param internalEndpoint the endpoint for the peer's own organisation; empty if it is unknown
 * @param revision the revision of Grapevine's extensions that the peer supports, or 0 for a Go peer
 */
@PublicApi
public record NetworkMember(PkiId pkiId, String endpoint, String internalEndpoint, ByteString metadata, int revision) {
    /** Returns the internal endpoint if it is known, and otherwise the external endpoint. */
    public String preferredEndpoint() {
        return internalEndpoint.isEmpty() ? endpoint : internalEndpoint;
    }

    /** Returns whether the peer supports Grapevine's protocol extensions. */
    public boolean isExtended() {
        return revision > 0;
    }

    /** Returns the name of the peer's site, which is empty if it announces none. */
    public String zone() {
        return metadata.isEmpty() ? "" : ZoneLabel.in(metadata);
    }

    /** Returns whether other organisations may learn of the peer. */
    public boolean hasExternalEndpoint() {
        return !endpoint.isEmpty();
    }

    /** Returns the address for sending messages to the peer. */
    public RemotePeer remotePeer() {
        return new RemotePeer(preferredEndpoint(), pkiId);
    }
}
