package dev.grapevine.chaincode.definition;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.simulator.Simulator;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.WorldState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A chaincode that this peer can run: defined in the channel, approved by its organisation, and installed.
 *
 * @param sequence how often the chaincode has been defined
 * @param version as endorsements name it
 * @param packageId the package that has to run
 * @param initRequired whether a first call has to initialise each version
 * @param plugin the name of the endorsement plugin
 */
public record InvokableChaincode(
        String name, long sequence, String version, PackageId packageId, boolean initRequired, String plugin) {
    /**
     * Finds a chaincode for a transaction, and records the look-up in the transaction's results, as Go peers do.
     *
     * @throws EndorsementException if the chaincode cannot be invoked here, with the reason
     */
    public static InvokableChaincode find(String name, Simulator simulator, String channel, LocalPackages local) {
        long sequence =
                StoredDefinition.sequence(simulator.get(DefinitionKeys.NAMESPACE, DefinitionKeys.sequence(name)));
        if (sequence == 0) {
            simulator.read(DefinitionKeys.LEGACY, ByteString.copyFromUtf8(name));
            throw new EndorsementException("chaincode " + name + " not found");
        }
        WorldState state = simulator.moment();
        StoredDefinition definition = StoredDefinition.of(name, state)
                .orElseThrow(() -> new EndorsementException("chaincode " + name + " not found"));
        if (!definition.isApprovedBy(local.mspId(), state)) {
            throw new EndorsementException("chaincode definition for '" + name + "' at sequence " + sequence
                    + " on channel '" + channel + "' has not yet been approved by this org");
        }
        return of(definition, state, local)
                .orElseThrow(() -> new EndorsementException(
                        "chaincode definition for '" + name + "' exists, but chaincode is not installed"));
    }

    /** The chaincode of a definition that the organisation has approved; empty if its package is not installed. */
    private static Optional<InvokableChaincode> of(StoredDefinition definition, WorldState state, LocalPackages local) {
        return local.of(definition, state).map(packageId -> {
            var endorsement = definition.parameters().endorsement();
            return new InvokableChaincode(
                    definition.name(),
                    definition.sequence(),
                    endorsement.getVersion(),
                    packageId,
                    endorsement.getInitRequired(),
                    endorsement.getEndorsementPlugin());
        });
    }

    /** All chaincodes of a channel that can be invoked here, by name. */
    public static List<InvokableChaincode> all(WorldState state, LocalPackages local) {
        return approved(state, local).stream()
                .flatMap(definition -> of(definition, state, local).stream())
                .toList();
    }

    /** Returns the names of the chaincodes whose approved package is not installed. */
    public static List<String> uninstalled(WorldState state, LocalPackages local) {
        return endorsed(state, local).stream()
                .filter(definition -> local.of(definition, state).isEmpty())
                .map(StoredDefinition::name)
                .toList();
    }

    /** Returns the definitions that the organisation has approved with a package, and so means to run. */
    public static List<StoredDefinition> endorsed(WorldState state, LocalPackages local) {
        return approved(state, local).stream()
                .filter(definition -> definition.hasPackage(local.mspId(), state))
                .toList();
    }

    /** Returns the definitions that were committed without the organisation, although this peer has the package of its last approval. */
    public static List<StoredDefinition> unapproved(WorldState state, LocalPackages local) {
        return committed(state).stream()
                .filter(definition -> !definition.isApprovedBy(local.mspId(), state)
                        && definition.lastRanFrom(local.installed(), local.mspId(), state))
                .toList();
    }

    private static List<StoredDefinition> approved(WorldState state, LocalPackages local) {
        return committed(state).stream()
                .filter(definition -> definition.isApprovedBy(local.mspId(), state))
                .toList();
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
