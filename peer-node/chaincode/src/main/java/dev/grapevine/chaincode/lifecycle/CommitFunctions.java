package dev.grapevine.chaincode.lifecycle;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.chaincode.conversation.Protocol;
import dev.grapevine.chaincode.definition.ChaincodeParameters;
import dev.grapevine.chaincode.definition.StoredDefinition;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.definition.DefinitionKeys.Field;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.simulator.RangeScan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.CheckCommitReadinessResult;
import org.hyperledger.fabric.protos.peer.lifecycle.CommitChaincodeDefinitionResult;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryChaincodeDefinitionArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryChaincodeDefinitionResult;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryChaincodeDefinitionsResult;
import org.hyperledger.fabric.protos.peer.lifecycle.StateData;

/**
 * Puts definitions in force that organisations have approved, and answers queries for definitions. The arguments of a commit are read as those
 * of an approval,
 * which have the same fields under the same numbers.
 */
record CommitFunctions(LifecycleCall call) {
    /** A chaincode that is asked for and not defined. */
    static final class NotDefinedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        private NotDefinedException(String name) {
            super("namespace " + name + " is not defined", null, false, false);
        }
    }

    CheckCommitReadinessResult checkReadiness(ApproveChaincodeDefinitionForMyOrgArgs arguments) {
        CheckCommitReadinessResult.Builder result = CheckCommitReadinessResult.newBuilder();
        differencesToNext(arguments).forEach((mspId, differences) -> {
            result.putApprovals(mspId, differences.isEmpty());
            if (!differences.isEmpty() && call.peer().protocol() != Protocol.V2_5) {
                result.putMismatches(
                        mspId,
                        CheckCommitReadinessResult.Mismatches.newBuilder()
                                .addAllItems(differences)
                                .build());
            }
        });
        return result.build();
    }

    CommitChaincodeDefinitionResult commit(ApproveChaincodeDefinitionForMyOrgArgs arguments) {
        DefinitionInput.check(arguments, call);
        Map<String, List<String>> differences = differencesToNext(arguments);
        String name = arguments.getName();
        Map<Field, ByteString> before =
                call.committed(name).map(StoredDefinition::fields).orElse(Map.of());
        if (before.isEmpty()) {
            put(DefinitionKeys.metadata(name), DefinitionKeys.DEFINITION);
        }
        put(
                DefinitionKeys.sequence(name),
                StateData.newBuilder().setInt64(arguments.getSequence()).build().toByteString());
        ChaincodeParameters.of(arguments).stored().forEach((field, value) -> {
            if (!value.equals(before.get(field))) {
                put(DefinitionKeys.field(name, field), value);
            }
        });
        String own = call.peer().mspId();
        if (!differences.getOrDefault(own, List.of(own)).isEmpty()) {
            throw new EndorsementException("chaincode definition not agreed to by this org (" + own + ")");
        }
        return CommitChaincodeDefinitionResult.getDefaultInstance();
    }

    private void put(ByteString key, ByteString value) {
        call.state().put(DefinitionKeys.NAMESPACE, key, value);
    }

    private Map<String, List<String>> differencesToNext(ApproveChaincodeDefinitionForMyOrgArgs arguments) {
        long next = call.sequence(arguments.getName()) + 1;
        if (arguments.getSequence() != next) {
            throw new EndorsementException("requested sequence is " + arguments.getSequence()
                    + ", but new definition must be sequence " + next);
        }
        return differences(new StoredDefinition(
                arguments.getName(), next, ChaincodeParameters.of(arguments).stored()));
    }

    /** What in the approval of each organisation is not as in a definition. */
    private Map<String, List<String>> differences(StoredDefinition definition) {
        String approval = DefinitionKeys.approval(definition.name(), definition.sequence());
        Map<String, List<String>> differences = new LinkedHashMap<>();
        for (String mspId : call.organisations()) {
            boolean approved =
                    call.hash(mspId, DefinitionKeys.metadata(approval)).equals(Sha256.of(DefinitionKeys.PARAMETERS));
            // All fields are looked up, since each look-up leaves a record in the results.
            List<String> fields = Stream.of(Field.values())
                    .filter(field -> !call.hash(mspId, DefinitionKeys.field(approval, field))
                            .equals(Sha256.of(definition.fields().getOrDefault(field, ByteString.EMPTY))))
                    .map(Field::text)
                    .toList();
            differences.put(mspId, approved ? fields : List.of("ChaincodeParameters"));
        }
        return differences;
    }

    QueryChaincodeDefinitionResult query(QueryChaincodeDefinitionArgs arguments) {
        StoredDefinition definition =
                call.committed(arguments.getName()).orElseThrow(() -> new NotDefinedException(arguments.getName()));
        QueryChaincodeDefinitionResult.Builder result =
                QueryChaincodeDefinitionResult.newBuilder().setSequence(definition.sequence());
        differences(definition).forEach((mspId, different) -> result.putApprovals(mspId, different.isEmpty()));
        return definition.parameters().fill(result).build();
    }

    QueryChaincodeDefinitionsResult queryAll() {
        List<String> names = new ArrayList<>();
        ByteString start = ByteString.copyFromUtf8(DefinitionKeys.METADATA);
        RangeScan range = call.state()
                .scan(DefinitionKeys.NAMESPACE, start, start.concat(ByteString.copyFrom(new byte[] {0x7f})));
        while (range.next()) {
            names.add(range.key().substring(start.size()).toStringUtf8());
        }
        QueryChaincodeDefinitionsResult.Builder result = QueryChaincodeDefinitionsResult.newBuilder();
        names.stream()
                .map(call::committed)
                .flatMap(Optional::stream)
                .forEach(definition -> result.addChaincodeDefinitions(definition
                        .parameters()
                        .fill(QueryChaincodeDefinitionsResult.ChaincodeDefinition.newBuilder()
                                .setName(definition.name())
                                .setSequence(definition.sequence()))));
        return result.build();
    }
}
