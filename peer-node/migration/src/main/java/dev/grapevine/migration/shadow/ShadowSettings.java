package dev.grapevine.migration.shadow;

import dev.grapevine.crypto.release.FabricReleases;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.proto.MspId;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * How a shadow runs.
 *
 * @param database the Go peer's kind of state database; it may be left out in a directory that a shadow has used
 * @param organisation the Go peer's organisation, for which missing private data is listed; it may be left out likewise
 * @param snapshots the snapshots with which new ledgers begin
 * @param bytesPerSecond the limit on reading blocks; 0 for none
 * @param reservedBytes the shadow stops before less disk space than this is free, because the Go peer may share the disk; empty for the default
 * @param once whether the shadow stops at the heights that the Go peer has at the start
 * @param releases those that the Go peers run. Without one, the Go peer's codes decide a disputed block
 */
public record ShadowSettings(
        Optional<StateDatabase> database,
        Optional<MspId> organisation,
        List<Path> snapshots,
        long bytesPerSecond,
        Optional<Long> reservedBytes,
        boolean once,
        FabricReleases releases) {}
