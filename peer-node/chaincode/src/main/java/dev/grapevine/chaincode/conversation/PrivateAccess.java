package dev.grapevine.chaincode.conversation;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.definition.ChaincodeCollections;
import dev.grapevine.chaincode.definition.ChaincodeParameters;
import dev.grapevine.chaincode.definition.StoredDefinition;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.definition.DefinitionKeys.Field;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.simulator.Simulator;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.proto.Verdict;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.peer.StaticCollectionConfig;

/** Whether a chaincode may use a collection, which depends on the collection and on who has proposed the transaction. */
final class PrivateAccess {
    /** What a chaincode wants of a collection. */
    enum Use {
        READ("read"),
        WRITE("write"),
        /** The hash of a value, which is no secret. */
        HASH("hash");

        private final String text;

        Use(String text) {
            this.text = text;
        }
    }

    private record Permission(String collection, Use use) {}

    private final Invocation invocation;
    private final Set<Permission> given = new HashSet<>();

    PrivateAccess(Invocation invocation) {
        this.invocation = invocation;
    }

    /**
     * The keys of a collection, if the chaincode may use the collection in this way.
     *
     * @throws EndorsementException if not
     */
    Space permit(String collection, Use use) {
        Permission permission = new Permission(collection, use);
        if (!given.contains(permission)) {
            check(collection, use);
            given.add(permission);
        }
        return new Space(ByteString.copyFromUtf8(invocation.chaincode()), ByteString.copyFromUtf8(collection));
    }

    private void check(String name, Use use) {
        if (invocation.input().getIsInit()) {
            throw new EndorsementException("private data APIs are not allowed in chaincode Init()");
        }
        ChaincodeCollections defined = collections();
        if (use == Use.HASH && name.isEmpty()) {
            return; // No shim asks that. Go peers answer with nothing.
        }
        StaticCollectionConfig collection = defined.find(name).orElseThrow(() -> undefined(name, use));
        boolean restricted = switch (use) {
            case READ -> collection.getMemberOnlyRead();
            case WRITE -> collection.getMemberOnlyWrite();
            case HASH -> false;
        };
        if (restricted && !isProposedByMember(collection)) {
            throw new EndorsementException("tx creator does not have " + use.text
                    + " access permission on privatedata in chaincodeName:" + invocation.chaincode()
                    + " collectionName: " + name);
        }
    }

    private EndorsementException undefined(String collection, Use use) {
        boolean vague = use == Use.HASH || collection.startsWith(DefinitionKeys.IMPLICIT);
        return new EndorsementException(
                vague
                        ? "collection [" + collection + "] not defined in the collection config for chaincode ["
                                + invocation.chaincode() + "]"
                        : "collection " + invocation.channelName() + "/" + invocation.chaincode() + "/" + collection
                                + " could not be found");
    }

    /** Go peers look the definition up in the transaction's own state, so the results have to show it. */
    private ChaincodeCollections collections() {
        Simulator simulator = invocation.simulator();
        simulator.read(DefinitionKeys.NAMESPACE, DefinitionKeys.metadata(invocation.chaincode()));
        Map<Field, ByteString> fields = StoredDefinition.read(
                        invocation.chaincode(), key -> simulator.get(DefinitionKeys.NAMESPACE, key))
                .map(StoredDefinition::fields)
                .orElse(Map.of());
        CollectionConfigPackage defined = ChaincodeParameters.read(fields).collections();
        return ChaincodeCollections.of(
                defined, invocation.channel(), invocation.limits().ownCollection());
    }

    private boolean isProposedByMember(StaticCollectionConfig collection) {
        Verdict<SignaturePolicy> members =
                SignaturePolicy.compile(collection.getMemberOrgsPolicy().getSignaturePolicy());
        return members.isAccepted()
                && invocation
                        .channel()
                        .signatures(List.of(invocation.proposal().creator()))
                        .evaluate(members.value())
                        .isEmpty();
    }
}
