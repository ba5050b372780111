package dev.grapevine.ledger.endorsement;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.crypto.wire.MessageType;
import dev.grapevine.ledger.definition.Definitions;
import dev.grapevine.ledger.form.Invocation;
import dev.grapevine.ledger.form.KeyAccess;
import dev.grapevine.ledger.form.ReadWriteSet.Namespace;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.SpaceKey;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.state.WorldState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataEntry;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataWrite;
import org.hyperledger.fabric.protos.peer.ApplicationPolicy;
import org.hyperledger.fabric.protos.peer.MetaDataKeys;
import org.jspecify.annotations.Nullable;

/**
 * Judges the endorsements of one block's transactions against the state before the block. They must come in the order of the block: a
 * transaction that changes the policy of a key keeps the later ones from writing that key, even if it turns out invalid afterwards.
 */
public final class EndorsementCheck {
    private static final MessageType METADATA = MessageType.of(KVMetadataWrite.getDescriptor());
    private static final ByteString PARAMETER = ByteString.copyFromUtf8(MetaDataKeys.VALIDATION_PARAMETER.name());

    private final WorldState state;
    private final Definitions definitions;
    private final EndorsementPolicies policies;
    private final Map<SpaceKey, Height> withChangedPolicy = new HashMap<>();

    public EndorsementCheck(WorldState state, Definitions definitions, EndorsementPolicies policies) {
        this.state = state;
        this.definitions = definitions;
        this.policies = policies;
    }

    /**
     * Judges the next transaction: every chaincode that it writes to has a say, and the invoked one in any case.
     *
     * @param endorsers those whose endorsements are good, in their order
     * @return null if the endorsements suffice
     */
    public @Nullable UnmetPolicy judge(Invocation invocation, List<Signer> endorsers, Height position) {
        Predicate<ByteString> endorsed = policies.satisfiedBy(endorsers);
        UnmetPolicy unmet = judge(invocation.chaincode(), ownChanges(invocation), endorsed, position);
        for (Namespace namespace : invocation.changes().namespaces()) {
            if (unmet != null) {
                break;
            }
            if (namespace.isWritten() && !namespace.name().equals(invocation.chaincode())) {
                unmet = judge(namespace.name(), Optional.of(namespace), endorsed, position);
            }
        }
        return unmet;
    }

    private static Optional<Namespace> ownChanges(Invocation invocation) {
        for (Namespace namespace : invocation.changes().namespaces()) {
            if (namespace.name().equals(invocation.chaincode())) {
                return Optional.of(namespace);
            }
        }
        return Optional.empty();
    }

    private @Nullable UnmetPolicy judge(
            ByteString chaincode, Optional<Namespace> changes, Predicate<ByteString> endorsed, Height position) {
        Optional<ByteString> policy = definitions.policy(chaincode);
        if (policy.isEmpty()) {
            return new UnmetPolicy.NoChaincode(chaincode);
        }
        Evaluation evaluation = new Evaluation(Space.ofPublic(chaincode), policy.get(), endorsed);
        if (!evaluation.isSatisfied(changes)) {
            return Objects.requireNonNull(evaluation.unmet);
        }
        changes.ifPresent(endorsedChanges -> noteChangedPolicies(endorsedChanges, position));
        return null;
    }

    private void noteChangedPolicies(Namespace changes, Height position) {
        noteChangedPolicies(changes.publicKeys(), position);
        changes.collections().forEach(collection -> noteChangedPolicies(collection, position));
    }

    private void noteChangedPolicies(KeyAccess access, Height position) {
        for (KeyAccess.MetadataWrite write : access.metadataWrites()) {
            withChangedPolicy.put(new SpaceKey(access.space(), write.key()), position);
        }
    }

    /** The policy of a single key in the state before the block: a serialised common.SignaturePolicyEnvelope, or empty. */
    private ByteString keyPolicy(Space space, ByteString key) {
        if (!state.hasMetadata(space.namespace())) {
            return ByteString.EMPTY;
        }
        StateEntry entry = state.get(space, key);
        if (entry == null || entry.metadata().isEmpty() || (!space.isPublic() && !definitions.exists(space))) {
            return ByteString.EMPTY;
        }
        Fields metadata = Fields.read(METADATA, entry.metadata());
        ByteString policy = ByteString.EMPTY;
        for (Fields item :
                metadata == null ? List.<Fields>of() : metadata.messages(KVMetadataWrite.ENTRIES_FIELD_NUMBER)) {
            if (item.bytes(KVMetadataEntry.NAME_FIELD_NUMBER).equals(PARAMETER)) {
                policy = item.bytes(KVMetadataEntry.VALUE_FIELD_NUMBER);
            }
        }
        return policy;
    }

    /** These lists are short or empty, so a stream would cost the commit thread more than their tests. */
    private static <T> boolean all(List<T> items, Predicate<T> test) {
        for (int index = 0; index < items.size(); index++) {
            if (!test.test(items.get(index))) {
                return false;
            }
        }
        return true;
    }

    /** The evaluation of one transaction's changes to one chaincode. */
    private final class Evaluation {
        private final Space chaincode;
        private final ByteString chaincodePolicy;
        private final Predicate<ByteString> endorsed;
        /** Spaces whose policy has been satisfied; the public one stands for the chaincode's policy. */
        private final Set<ByteString> satisfied = new HashSet<>();

        private boolean anySatisfied;
        private @Nullable UnmetPolicy unmet;

        Evaluation(Space chaincode, ByteString chaincodePolicy, Predicate<ByteString> endorsed) {
            this.chaincode = chaincode;
            this.chaincodePolicy = chaincodePolicy;
            this.endorsed = endorsed;
        }

        /** A transaction that changes only keys with policies of their own need not satisfy that of the chaincode. */
        boolean isSatisfied(Optional<Namespace> changes) {
            return (changes.isEmpty() || areWritesAllowed(changes.get()))
                    && (anySatisfied || meets(chaincode, null, chaincodePolicy));
        }

        private boolean areWritesAllowed(Namespace changes) {
            return areValuesAllowed(changes.publicKeys())
                    && isMetadataAllowed(changes.publicKeys())
                    && all(changes.collections(), this::areValuesAllowed)
                    && all(changes.collections(), this::isMetadataAllowed);
        }

        private boolean areValuesAllowed(KeyAccess access) {
            return all(access.writes(), write -> isAllowed(access.space(), write.key()));
        }

        private boolean isMetadataAllowed(KeyAccess access) {
            return all(access.metadataWrites(), write -> isAllowed(access.space(), write.key()));
        }

        private boolean isAllowed(Space space, ByteString key) {
            Height changedBy = withChangedPolicy.isEmpty() ? null : withChangedPolicy.get(new SpaceKey(space, key));
            if (changedBy != null) {
                return fail(new UnmetPolicy.Changed(new SpaceKey(space, key), changedBy));
            }
            ByteString own = keyPolicy(space, key);
            if (own.isEmpty()) {
                return satisfiesSpace(space);
            }
            anySatisfied = meets(space, key, Fields.serialise(ApplicationPolicy.SIGNATURE_POLICY_FIELD_NUMBER, own));
            return anySatisfied;
        }

        private boolean satisfiesSpace(Space space) {
            if (satisfied.contains(space.collection())) {
                return true;
            }
            ByteString policy = ByteString.EMPTY;
            if (!space.isPublic()) {
                Optional<ByteString> found = definitions.policy(space);
                if (found.isEmpty()) {
                    return fail(new UnmetPolicy.NoCollection(space));
                }
                policy = found.get();
            }
            if (policy.isEmpty()) {
                return satisfies(chaincode, chaincodePolicy);
            }
            return satisfies(space, policy);
        }

        private boolean satisfies(Space owner, ByteString policy) {
            if (!satisfied.contains(owner.collection()) && meets(owner, null, policy)) {
                satisfied.add(owner.collection());
                anySatisfied = true;
            }
            return satisfied.contains(owner.collection());
        }

        private boolean meets(Space space, @Nullable ByteString key, ByteString policy) {
            return endorsed.test(policy) || fail(new UnmetPolicy.Unsatisfied(space, key, policy));
        }

        private boolean fail(UnmetPolicy why) {
            unmet = why;
            return false;
        }
    }
}
