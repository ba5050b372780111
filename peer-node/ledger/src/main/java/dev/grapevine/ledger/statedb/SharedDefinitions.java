package dev.grapevine.ledger.statedb;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.ledger.definition.Definition;
import dev.grapevine.ledger.definition.Definitions;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Lets the snapshots of one revision of the state share the chaincode definitions that they have parsed. Every endorsement plan, private
 * push and private query needs a definition, with all its collections. This class is thread-safe.
 */
final class SharedDefinitions {
    private record Parsed(StateRevision revision, ChannelConfig config, Map<ByteString, Definition> byChaincode) {}

    private volatile @Nullable Parsed latest;

    /** Returns the definitions in a snapshot, for one thread. */
    Definitions in(StateSnapshot snapshot, StateRevision revision, ChannelConfig config) {
        Parsed parsed = latest;
        if (parsed == null
                || !parsed.revision().equals(revision)
                || !parsed.config().equals(config)) {
            parsed = new Parsed(revision, config, new ConcurrentHashMap<>());
            latest = parsed;
        }
        return new Definitions((space, key) -> snapshot.entry(space, key).orElse(null), config, parsed.byChaincode());
    }
}
