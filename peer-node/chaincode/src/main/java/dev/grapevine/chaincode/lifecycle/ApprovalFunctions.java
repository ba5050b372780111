package dev.grapevine.chaincode.lifecycle;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.grapevine.base.Printable;
import dev.grapevine.base.Sha256;
import dev.grapevine.chaincode.conversation.Protocol;
import dev.grapevine.chaincode.definition.ChaincodeParameters;
import dev.grapevine.chaincode.definition.StoredDefinition;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.definition.DefinitionKeys.Field;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.state.KeyCursor;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgResult;
import org.hyperledger.fabric.protos.peer.lifecycle.ChaincodeSource;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryApprovedChaincodeDefinitionArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryApprovedChaincodeDefinitionResult;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryApprovedChaincodeDefinitionsResult;
import org.hyperledger.fabric.protos.peer.lifecycle.StateData;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records what this peer's organisation approves, as the organisation's private data, and answers queries for approvals. */
record ApprovalFunctions(LifecycleCall call) {
    private static final Logger LOG = LoggerFactory.getLogger(ApprovalFunctions.class);

    ApproveChaincodeDefinitionForMyOrgResult approve(ApproveChaincodeDefinitionForMyOrgArgs arguments) {
        DefinitionInput.check(arguments, call);
        String name = arguments.getName();
        long sequence = arguments.getSequence();
        long current = call.sequence(name);
        requireApprovable(sequence, current);
        Map<Field, ByteString> parameters = ChaincodeParameters.of(arguments).stored();
        if (sequence == current
                && !call.committed(name)
                        .map(committed -> committed.fields().equals(parameters))
                        .orElse(false)) {
            throw new EndorsementException("attempted to redefine the current committed sequence (" + current
                    + ") for namespace " + name + " with different parameters");
        }
        write(name, sequence, current, changes(arguments, parameters));
        LOG.info(
                "Endorsing the approval of a chaincode definition: channel={} name={} sequence={} version={} package={}",
                channel(),
                name,
                sequence,
                arguments.getVersion(),
                Printable.of(arguments.getSource().getLocalPackage().getPackageId()));
        return ApproveChaincodeDefinitionForMyOrgResult.getDefaultInstance();
    }

    private static void requireApprovable(long sequence, long current) {
        if (sequence == 0) {
            throw new EndorsementException("requested sequence is 0, but first definable sequence number is 1");
        }
        if (sequence < current) {
            throw new EndorsementException(
                    "currently defined sequence " + current + " is larger than requested sequence " + sequence);
        }
        if (sequence > current + 1) {
            throw new EndorsementException("requested sequence " + sequence
                    + " is larger than the next available sequence number " + (current + 1));
        }
    }

    /** The records that are not there yet. Hashes tell, so that a peer that lacks the earlier approval can make a new one. */
    private Map<ByteString, ByteString> changes(
            ApproveChaincodeDefinitionForMyOrgArgs arguments, Map<Field, ByteString> parameters) {
        String approval = DefinitionKeys.approval(arguments.getName(), arguments.getSequence());
        Map<ByteString, ByteString> records = new LinkedHashMap<>();
        records.put(
                DefinitionKeys.packageId(approval),
                StoredDefinition.stored(arguments.getSource().getLocalPackage().getPackageId()));
        parameters.forEach((field, value) -> records.put(DefinitionKeys.field(approval, field), value));
        Map<ByteString, ByteString> metadata = Map.of(
                DefinitionKeys.packageMetadata(approval),
                DefinitionKeys.LOCAL_PACKAGE,
                DefinitionKeys.metadata(approval),
                DefinitionKeys.PARAMETERS);
        // Both keys are looked up, since each look-up leaves a record in the results.
        long known = metadata.keySet().stream()
                .filter(key -> !call.hash(call.peer().mspId(), key).isEmpty())
                .count();
        if (known == metadata.size()) {
            records.entrySet()
                    .removeIf(record ->
                            call.hash(call.peer().mspId(), record.getKey()).equals(Sha256.of(record.getValue())));
        } else {
            records.putAll(metadata);
        }
        return records;
    }

    private void write(String name, long sequence, long current, Map<ByteString, ByteString> records) {
        if (records.isEmpty() && sequence > current) {
            throw new EndorsementException("attempted to redefine uncommitted sequence (" + sequence
                    + ") for namespace " + name + " with unchanged content");
        }
        if (records.isEmpty() && call.peer().protocol() != Protocol.V2_5) {
            throw new EndorsementException(
                    "attempted to redefine the current committed sequence (" + current + ") for namespace " + name);
        }
        records.forEach((key, value) -> call.state()
                .putPrivate(DefinitionKeys.ofOrganisation(call.peer().mspId()), key, value));
    }

    QueryApprovedChaincodeDefinitionResult query(QueryApprovedChaincodeDefinitionArgs arguments) {
        String name = arguments.getName();
        long sequence = arguments.getSequence();
        if (sequence == 0) {
            long next = call.sequence(name) + 1;
            boolean approved = !call.own(DefinitionKeys.metadata(DefinitionKeys.approval(name, next)))
                    .isEmpty();
            sequence = approved ? next : next - 1;
        }
        String approval = DefinitionKeys.approval(name, sequence);
        if (call.own(DefinitionKeys.metadata(approval)).isEmpty()) {
            throw new EndorsementException("could not fetch approved chaincode definition (name: '" + name
                    + "', sequence: '" + sequence + "') on channel '" + channel() + "'");
        }
        return fill(QueryApprovedChaincodeDefinitionResult.newBuilder().setSequence(sequence), approval)
                .build();
    }

    private String channel() {
        return call.channel() == null ? "" : call.channel().channel().name();
    }

    QueryApprovedChaincodeDefinitionsResult queryAll() {
        QueryApprovedChaincodeDefinitionsResult.Builder result = QueryApprovedChaincodeDefinitionsResult.newBuilder();
        ByteString start = ByteString.copyFromUtf8(DefinitionKeys.METADATA);
        try (KeyCursor keys = call.state()
                .moment()
                .scanPrivate(DefinitionKeys.ofOrganisation(call.peer().mspId()), start, ByteString.EMPTY)) {
            while (keys.next() && keys.key().startsWith(start)) {
                String approval = keys.key().substring(start.size()).toStringUtf8();
                int middle = approval.lastIndexOf('#');
                result.addApprovedChaincodeDefinitions(fill(
                        QueryApprovedChaincodeDefinitionsResult.ApprovedChaincodeDefinition.newBuilder()
                                .setName(approval.substring(0, middle))
                                .setSequence(Long.parseLong(approval.substring(middle + 1))),
                        approval));
            }
        }
        return result.build();
    }

    /** Puts an approval into the result of a query. */
    private <T extends Message.Builder> T fill(T result, String approval) {
        Map<Field, ByteString> fields = new EnumMap<>(Field.class);
        for (Field field : Field.values()) {
            fields.put(field, call.own(DefinitionKeys.field(approval, field)));
        }
        call.own(DefinitionKeys.packageMetadata(approval));
        String packageId = text(call.own(DefinitionKeys.packageId(approval)));
        ChaincodeSource source = packageId.isEmpty()
                ? ChaincodeSource.newBuilder()
                        .setUnavailable(ChaincodeSource.Unavailable.getDefaultInstance())
                        .build()
                : ChaincodeSource.newBuilder()
                        .setLocalPackage(ChaincodeSource.Local.newBuilder().setPackageId(packageId))
                        .build();
        ChaincodeParameters.read(fields).fill(result);
        result.setField(result.getDescriptorForType().findFieldByName("source"), source);
        return result;
    }

    private static String text(ByteString stored) {
        try {
            return StateData.parseFrom(stored).getString();
        } catch (InvalidProtocolBufferException e) {
            throw new EndorsementException("could not deserialize the package of an approval: " + e.getMessage());
        }
    }
}
