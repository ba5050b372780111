package dev.grapevine.chaincode.definition;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.definition.DefinitionKeys.Field;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.state.WorldState;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.hyperledger.fabric.protos.peer.lifecycle.StateData;
import org.jspecify.annotations.Nullable;

/**
 * A committed definition.
 *
 * @param sequence how often the chaincode has been defined
 * @param fields each a serialised lifecycle.StateData
 */
public record StoredDefinition(String name, long sequence, Map<Field, ByteString> fields) {
    /**
     * Reads the definition of a chaincode.
     *
     * @param reader gives the value of a public key of {@code _lifecycle}, which is empty if there is none
     */
    public static Optional<StoredDefinition> read(String name, Function<ByteString, ByteString> reader) {
        long sequence = sequence(reader.apply(DefinitionKeys.sequence(name)));
        Map<Field, ByteString> fields = new EnumMap<>(Field.class);
        for (Field field : Field.values()) {
            fields.put(field, reader.apply(DefinitionKeys.field(name, field)));
        }
        return sequence == 0 ? Optional.empty() : Optional.of(new StoredDefinition(name, sequence, fields));
    }

    /** Reads the definition of a chaincode without recording the reads. */
    public static Optional<StoredDefinition> of(String name, WorldState state) {
        return read(name, key -> {
            StateEntry entry = state.get(Space.ofPublic(DefinitionKeys.NAMESPACE), key);
            return entry == null ? ByteString.EMPTY : entry.value();
        });
    }

    /** The number in a stored sequence; 0 if there is none. */
    public static long sequence(ByteString stored) {
        try {
            return StateData.parseFrom(stored).getInt64();
        } catch (InvalidProtocolBufferException e) {
            throw new EndorsementException("could not deserialize the sequence of a chaincode: " + e.getMessage());
        }
    }

    public ChaincodeParameters parameters() {
        return ChaincodeParameters.read(fields);
    }

    /** Whether an organisation has approved exactly this definition, by the hashes that everybody has. */
    public boolean isApprovedBy(String mspId, WorldState state) {
        String approval = DefinitionKeys.approval(name, sequence);
        return holds(state, mspId, DefinitionKeys.metadata(approval), DefinitionKeys.PARAMETERS)
                && fields.entrySet().stream()
                        .allMatch(field ->
                                holds(state, mspId, DefinitionKeys.field(approval, field.getKey()), field.getValue()));
    }

    /** Returns the one of these packages that an organisation has named for the definition. */
    public Optional<PackageId> packageAmong(List<PackageId> packages, String mspId, WorldState state) {
        return named(DefinitionKeys.approval(name, sequence), packages, mspId, state);
    }

    /** The state has only the hash of the package's ID. */
    private static Optional<PackageId> named(
            String approval, List<PackageId> packages, String mspId, WorldState state) {
        if (!holds(state, mspId, DefinitionKeys.packageMetadata(approval), DefinitionKeys.LOCAL_PACKAGE)) {
            return Optional.empty();
        }
        StateEntry entry = entry(state, mspId, DefinitionKeys.packageId(approval));
        return packages.stream().filter(id -> holds(entry, stored(id.text()))).findFirst();
    }

    /** Whether the newest sequence that an organisation has approved, up to this one and in any form, names one of these packages. */
    boolean lastRanFrom(List<PackageId> packages, String mspId, WorldState state) {
        for (long approved = sequence; approved > 0; approved--) {
            String approval = DefinitionKeys.approval(name, approved);
            if (holds(state, mspId, DefinitionKeys.metadata(approval), DefinitionKeys.PARAMETERS)) {
                return named(approval, packages, mspId, state).isPresent();
            }
        }
        return false;
    }

    /** Whether an organisation's approval names any package. */
    boolean hasPackage(String mspId, WorldState state) {
        String approval = DefinitionKeys.approval(name, sequence);
        return holds(state, mspId, DefinitionKeys.packageMetadata(approval), DefinitionKeys.LOCAL_PACKAGE)
                && !holds(state, mspId, DefinitionKeys.packageId(approval), stored(""));
    }

    /** The record of the package that an organisation has named for an approval; empty text for none. */
    public static ByteString stored(String packageId) {
        return StateData.newBuilder().setString(packageId).build().toByteString();
    }

    private static boolean holds(WorldState state, String mspId, ByteString key, ByteString value) {
        return holds(entry(state, mspId, key), value);
    }

    private static @Nullable StateEntry entry(WorldState state, String mspId, ByteString key) {
        return state.get(DefinitionKeys.ofOrganisation(mspId), Sha256.of(key));
    }

    private static boolean holds(@Nullable StateEntry entry, ByteString value) {
        return entry != null && entry.value().equals(Sha256.of(value));
    }
}
