package dev.grapevine.discovery.liveness;

import dev.grapevine.proto.PkiId;
import java.util.List;

/** Judges peers by how long nothing new was heard of them. */
public interface SilenceDetector {
    /** Something new of a peer was heard. */
    void heard(PkiId pkiId, long now);

    void forget(PkiId pkiId);

    List<PkiId> failed(long now);
}
