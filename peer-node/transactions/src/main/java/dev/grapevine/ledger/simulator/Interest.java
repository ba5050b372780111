package dev.grapevine.ledger.simulator;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataEntry;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataWrite;
import org.hyperledger.fabric.protos.peer.ChaincodeCall;
import org.hyperledger.fabric.protos.peer.ChaincodeInterest;

/** Finds out whose endorsement a simulated transaction needs: advice for gateways, which nobody signs. */
public final class Interest {
    /** The metadata entry with the policy of a single key. */
    private static final String KEY_POLICY = "VALIDATION_PARAMETER";

    private final LedgerMoment moment;

    private Interest(LedgerMoment moment) {
        this.moment = moment;
    }

    /**
     * The calls that a transaction made.
     *
     * @param system chaincodes that are no part of it
     * @throws EndorsementException if the policy of a written key cannot be read
     */
    public static ChaincodeInterest of(Simulator simulator, Set<ByteString> system) {
        Interest interest = new Interest(simulator.moment());
        ChaincodeInterest.Builder calls = ChaincodeInterest.newBuilder();
        simulator.namespaces().forEach((name, accesses) -> {
            if (!system.contains(name)) {
                calls.addAllChaincodes(interest.calls(name, accesses));
            }
        });
        return calls.build();
    }

    private List<ChaincodeCall> calls(ByteString name, NamespaceRecord accesses) {
        List<ChaincodeCall> calls = new ArrayList<>();
        WrittenKeys ownKeys = written(Space.ofPublic(name), accesses.publicKeys());
        List<SignaturePolicyEnvelope> policies = new ArrayList<>(ownKeys.policies());
        boolean nothingWritten = ownKeys.isEmpty();
        for (var collection : accesses.collections().entrySet()) {
            WrittenKeys keys = written(new Space(name, collection.getKey()), collection.getValue());
            policies.addAll(keys.policies());
            nothingWritten &= keys.isEmpty();
            boolean reads = collection.getValue().hasReadValue();
            if (reads || keys.withoutPolicy()) {
                calls.add(ChaincodeCall.newBuilder()
                        .setNameBytes(name)
                        .addCollectionNamesBytes(collection.getKey())
                        .setNoPrivateReads(!reads)
                        .build());
            }
        }
        boolean ownPolicyCounts = ownKeys.withoutPolicy() || nothingWritten;
        if (ownPolicyCounts || !policies.isEmpty()) {
            calls.add(
                    0,
                    ChaincodeCall.newBuilder()
                            .setNameBytes(name)
                            .addAllKeyPolicies(policies)
                            .setDisregardNamespacePolicy(!ownPolicyCounts)
                            .build());
        }
        return calls;
    }

    /**
     * The keys of a space that were written, metadata included.
     *
     * @param policies of the keys that have their own policy
     * @param withoutPolicy whether some key has no policy of its own
     */
    private record WrittenKeys(List<SignaturePolicyEnvelope> policies, boolean withoutPolicy) {
        boolean isEmpty() {
            return policies.isEmpty() && !withoutPolicy;
        }
    }

    private WrittenKeys written(Space space, KeyRecord keys) {
        if (!moment.hasMetadata(space.namespace())) {
            return new WrittenKeys(
                    List.of(), !keys.writes().isEmpty() || !keys.metadata().isEmpty());
        }
        List<Optional<SignaturePolicyEnvelope>> policies = Stream.concat(
                        keys.writes().keySet().stream(), keys.metadata().keySet().stream())
                .distinct()
                .map(key -> policy(space, space.isPublic() ? key : Sha256.of(key)))
                .toList();
        return new WrittenKeys(
                policies.stream().flatMap(Optional::stream).toList(),
                policies.stream().anyMatch(Optional::isEmpty));
    }

    private Optional<SignaturePolicyEnvelope> policy(Space space, ByteString key) {
        StateEntry entry = moment.get(space, key);
        if (entry == null) {
            return Optional.empty();
        }
        try {
            for (KVMetadataEntry metadata :
                    KVMetadataWrite.parseFrom(entry.metadata()).getEntriesList()) {
                if (metadata.getName().equals(KEY_POLICY)) {
                    return Optional.of(SignaturePolicyEnvelope.parseFrom(metadata.getValue()));
                }
            }
            return Optional.empty();
        } catch (InvalidProtocolBufferException e) {
            throw new EndorsementException(
                    "the endorsement policy of a key that was written cannot be read: " + e.getMessage());
        }
    }
}
