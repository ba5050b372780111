package dev.grapevine.comm;

import dev.grapevine.base.Printable;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.api.PublicApi;
import org.jspecify.annotations.Nullable;

/**
 * The address of a peer, and the identity that is expected there.
 *
 * @param endpoint the {@code host:port} that is dialled if no connection is open
 * @param pkiId the expected peer, or null if only the address is known, as for a bootstrap peer or an anchor peer
 */
@PublicApi
public record RemotePeer(String endpoint, @Nullable PkiId pkiId) {
    @Override
    public String toString() {
        return Printable.of(pkiId == null ? endpoint : endpoint + " (" + pkiId + ")");
    }
}
