package dev.grapevine.services.gateway;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.wire.FieldSpan;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.crypto.wire.MessageType;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.statedb.ChannelState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.ledger.rwset.CollectionHashedReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.NsReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.TxReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.HashedRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRead;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVReadHash;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.Version;
import org.hyperledger.fabric.protos.peer.ChaincodeAction;
import org.hyperledger.fabric.protos.peer.ProposalResponsePayload;
import org.jspecify.annotations.Nullable;

/**
 * Notices that an endorser is behind this node. An application that has seen a transaction committed here expects the changes in its next query;
 * the endorser may be some milliseconds late. The versions of the keys that a chaincode has read tell.
 */
final class StaleReads {
    /** Keys that are looked up for one answer. */
    private static final int MOST = 1000;

    private static final MessageType READ = MessageType.of(KVRead.getDescriptor());
    private static final MessageType HASHED_READ = MessageType.of(KVReadHash.getDescriptor());

    private final ChannelState state;
    /** The height of the state when the client asked; the client cannot expect later changes. */
    private final long height;

    /** To be made when the client asks. */
    StaleReads(ChannelState state) {
        this.state = state;
        this.height = state.savepoint().height();
    }

    /** Whether a result, a serialised protos.ProposalResponsePayload, rests on an older state than ours was. */
    boolean areIn(ByteString result) {
        List<Read> reads = new ArrayList<>();
        // The walk ends at the last read that is looked up. It also ends at a malformed part, which validation will
        // refuse.
        boolean unused = FieldSpan.of(result)
                .last(ProposalResponsePayload.EXTENSION_FIELD_NUMBER)
                .last(ChaincodeAction.RESULTS_FIELD_NUMBER)
                .visit(TxReadWriteSet.NS_RWSET_FIELD_NUMBER, chaincode -> addReads(chaincode, reads));
        return reads.stream().anyMatch(this::isStale);
    }

    /**
     * The read of a public key, or of the hash of a private key.
     *
     * @param version null if the endorser has not found the key
     */
    private record Read(
            Space space, ByteString key, @Nullable Fields version) {}

    private static boolean addReads(FieldSpan chaincode, List<Read> reads) {
        ByteString name = chaincode.last(NsReadWriteSet.NAMESPACE_FIELD_NUMBER).bytes();
        Space keys = Space.ofPublic(name);
        return chaincode
                        .last(NsReadWriteSet.RWSET_FIELD_NUMBER)
                        .visit(KVRWSet.READS_FIELD_NUMBER, read -> add(keys, READ, read, reads))
                && chaincode.visit(
                        NsReadWriteSet.COLLECTION_HASHED_RWSET_FIELD_NUMBER,
                        collection -> addHashedReads(name, collection, reads));
    }

    private static boolean addHashedReads(ByteString chaincode, FieldSpan collection, List<Read> reads) {
        Space hashes = new Space(
                chaincode,
                collection
                        .last(CollectionHashedReadWriteSet.COLLECTION_NAME_FIELD_NUMBER)
                        .bytes());
        return collection
                .last(CollectionHashedReadWriteSet.HASHED_RWSET_FIELD_NUMBER)
                .visit(HashedRWSet.HASHED_READS_FIELD_NUMBER, read -> add(hashes, HASHED_READ, read, reads));
    }

    /** Returns whether further reads are wanted. Both types of read have the same field numbers. */
    private static boolean add(Space space, MessageType type, FieldSpan element, List<Read> reads) {
        Fields read = Fields.read(type, element.bytes());
        if (read != null) {
            reads.add(new Read(space, read.bytes(KVRead.KEY_FIELD_NUMBER), read.message(KVRead.VERSION_FIELD_NUMBER)));
        }
        return read != null && reads.size() < MOST;
    }

    private boolean isStale(Read read) {
        Optional<Height> ours = state.get(read.space(), read.key()).map(StateEntry::version);
        Fields seen = read.version();
        if (seen == null) {
            return ours.filter(this::isExpected).isPresent();
        }
        Height theirs =
                new Height(seen.number(Version.BLOCK_NUM_FIELD_NUMBER), seen.number(Version.TX_NUM_FIELD_NUMBER));
        return ours.map(version -> isExpected(version) && theirs.compareTo(version) < 0)
                .orElseGet(() -> isExpected(theirs));
    }

    private boolean isExpected(Height version) {
        return Long.compareUnsigned(version.block(), height) < 0;
    }
}
