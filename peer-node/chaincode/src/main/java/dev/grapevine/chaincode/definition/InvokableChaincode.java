package dev.grapevine.chaincode.definition;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.simulator.Simulator;
import dev.grapevine.ledger.state.WorldState;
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
    static Optional<InvokableChaincode> of(StoredDefinition definition, WorldState state, LocalPackages local) {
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
}
