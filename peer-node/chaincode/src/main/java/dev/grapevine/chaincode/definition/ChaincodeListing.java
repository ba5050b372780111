package dev.grapevine.chaincode.definition;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.WorldState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The chaincodes of a channel, as this peer's organisation has approved them. Each list is ordered by name.
 *
 * @param invokable the chaincodes that can be invoked here
 * @param uninstalled the names of the chaincodes whose approved package is not installed
 * @param endorsed the definitions that the organisation has approved with a package, and so means to run
 * @param unapproved the definitions that were committed without the organisation, although this peer has the package of its last approval
 */
public record ChaincodeListing(
        List<InvokableChaincode> invokable,
        List<String> uninstalled,
        List<StoredDefinition> endorsed,
        List<StoredDefinition> unapproved) {
    public static final ChaincodeListing EMPTY = new ChaincodeListing(List.of(), List.of(), List.of(), List.of());

    public ChaincodeListing {
        invokable = List.copyOf(invokable);
        uninstalled = List.copyOf(uninstalled);
        endorsed = List.copyOf(endorsed);
        unapproved = List.copyOf(unapproved);
    }

    /** Reads each definition and its approval once. */
    public static ChaincodeListing of(WorldState state, LocalPackages local) {
        List<InvokableChaincode> invokable = new ArrayList<>();
        List<String> uninstalled = new ArrayList<>();
        List<StoredDefinition> endorsed = new ArrayList<>();
        List<StoredDefinition> unapproved = new ArrayList<>();
        for (StoredDefinition definition : committed(state)) {
            if (definition.isApprovedBy(local.mspId(), state)) {
                Optional<InvokableChaincode> chaincode = InvokableChaincode.of(definition, state, local);
                chaincode.ifPresent(invokable::add);
                if (definition.hasPackage(local.mspId(), state)) {
                    endorsed.add(definition);
                    if (chaincode.isEmpty()) {
                        uninstalled.add(definition.name());
                    }
                }
            } else if (definition.lastRanFrom(local.installed(), local.mspId(), state)) {
                unapproved.add(definition);
            }
        }
        return new ChaincodeListing(invokable, uninstalled, endorsed, unapproved);
    }

    private static List<StoredDefinition> committed(WorldState state) {
        List<StoredDefinition> found = new ArrayList<>();
        ByteString start = ByteString.copyFromUtf8(DefinitionKeys.METADATA);
        try (KeyCursor keys = state.scan(DefinitionKeys.NAMESPACE, start, ByteString.EMPTY)) {
            while (keys.next() && keys.key().startsWith(start)) {
                StoredDefinition.of(keys.key().substring(start.size()).toStringUtf8(), state)
                        .ifPresent(found::add);
            }
        }
        return found;
    }
}
