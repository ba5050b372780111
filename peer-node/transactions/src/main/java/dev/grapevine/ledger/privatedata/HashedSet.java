package dev.grapevine.ledger.privatedata;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.crypto.wire.FieldCursor;
import dev.grapevine.ledger.definition.Definition;
import dev.grapevine.ledger.form.Invocation;
import dev.grapevine.ledger.form.KeyAccess;
import dev.grapevine.ledger.form.ParsedTransaction;
import dev.grapevine.ledger.form.ReadWriteSet;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.ledger.rwset.NsReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.TxReadWriteSet;
import org.hyperledger.fabric.protos.peer.ChaincodeAction;
import org.hyperledger.fabric.protos.peer.ChaincodeActionPayload;
import org.hyperledger.fabric.protos.peer.ChaincodeEndorsedAction;
import org.hyperledger.fabric.protos.peer.ProposalResponsePayload;
import org.hyperledger.fabric.protos.peer.Transaction;
import org.hyperledger.fabric.protos.peer.TransactionAction;
import org.jspecify.annotations.Nullable;

/**
 * The private data that one transaction of a block wrote to one collection, as the block has it: hashes.
 *
 * @param transaction its position in the block
 * @param id of the transaction
 * @param hashes the hashed reads and writes
 * @param valid whether the transaction is valid, or may still turn out to be
 * @param collection the definition before the block; null if none can be read
 */
public record HashedSet(
        int transaction,
        ByteString id,
        KeyAccess hashes,
        boolean valid,
        Definition.@Nullable Collection collection,
        List<SignedData> endorsements) {
    /** The fields that lead from an envelope to the hashed collections of its results. */
    private static final int[] PATH = {
        Envelope.PAYLOAD_FIELD_NUMBER,
        Payload.DATA_FIELD_NUMBER,
        Transaction.ACTIONS_FIELD_NUMBER,
        TransactionAction.PAYLOAD_FIELD_NUMBER,
        ChaincodeActionPayload.ACTION_FIELD_NUMBER,
        ChaincodeEndorsedAction.PROPOSAL_RESPONSE_PAYLOAD_FIELD_NUMBER,
        ProposalResponsePayload.EXTENSION_FIELD_NUMBER,
        ChaincodeAction.RESULTS_FIELD_NUMBER,
        TxReadWriteSet.NS_RWSET_FIELD_NUMBER,
        NsReadWriteSet.COLLECTION_HASHED_RWSET_FIELD_NUMBER
    };

    /** The sets of one transaction, without definitions. */
    public static List<HashedSet> of(int transaction, ByteString id, boolean valid, Invocation invocation) {
        List<HashedSet> sets = new ArrayList<>(0);
        for (ReadWriteSet.Namespace namespace : invocation.changes().namespaces()) {
            for (KeyAccess access : namespace.collections()) {
                if (access.isWriting() && !access.space().isPublic()) {
                    sets.add(new HashedSet(transaction, id, access, valid, null, invocation.endorsements()));
                }
            }
        }
        return sets;
    }

    /**
     * The sets of some transactions of a block, without definitions. Transactions that name no collection are not parsed.
     *
     * @param valid which positions to look at
     */
    public static List<HashedSet> of(Block block, IntPredicate valid) {
        List<HashedSet> sets = new ArrayList<>();
        for (int index = 0; index < block.getData().getDataCount(); index++) {
            ByteString entry = block.getData().getData(index);
            if (valid.test(index) && hasField(entry, 0)) {
                ParsedTransaction transaction = TransactionParser.parse(entry);
                Invocation invocation = transaction.invocation();
                sets.addAll(invocation == null ? List.of() : of(index, transaction.id(), true, invocation));
            }
        }
        return sets;
    }

    private static boolean hasField(ByteString message, int depth) {
        FieldCursor fields = new FieldCursor(message);
        while (fields.next()) {
            if (fields.number() == PATH[depth]
                    && fields.wireType() == FieldCursor.BYTES
                    && (depth == PATH.length - 1 || hasField(fields.value(), depth + 1))) {
                return true;
            }
        }
        return false;
    }

    /** The same set with the definition of its collection. */
    public HashedSet definedBy(Definition.@Nullable Collection definition) {
        return new HashedSet(transaction, id, hashes, valid, definition, endorsements);
    }

    /** The set's name in a block of this number. */
    public SetId in(long block) {
        return new SetId(
                new Height(block, transaction),
                new Space(copy(hashes.space().namespace()), copy(hashes.space().collection())));
    }

    /** A part of a block that is kept for long must not keep the whole block in memory. */
    public static ByteString copy(ByteString part) {
        return ByteString.copyFrom(part.asReadOnlyByteBuffer());
    }

    /** The set as one to ask other peers for. */
    public MissingSet missingIn(long block, Definition.Collection definition, Instant since) {
        return new MissingSet(
                in(block),
                copy(id),
                since,
                definition.expiry(block),
                List.of(definition.membership()),
                endorsements.stream()
                        .map(endorsement -> Sha256.of(endorsement.identity()))
                        .collect(Collectors.toSet()));
    }
}
