package dev.grapevine.services.gateway;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.statedb.ChannelState;
import dev.grapevine.proto.BoundedParser;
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
import org.jspecify.annotations.Nullable;

/**
 * Notices that an endorser is behind this node. An application that has seen a transaction committed here expects the changes in its next query;
 * the endorser may be some milliseconds late. The versions of the keys that a chaincode has read tell.
 */
final class StaleReads {
    /** Keys that are looked up for one answer. */
    private static final int MOST = 1000;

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
        try {
            TxReadWriteSet results = BoundedParser.parse(
                    ResultDifference.action(result).getResults(), TxReadWriteSet.getDefaultInstance());
            List<Read> reads = new ArrayList<>();
            for (NsReadWriteSet chaincode : results.getNsRwsetList()) {
                addReads(chaincode, reads);
            }
            return reads.stream().limit(MOST).anyMatch(this::isStale);
        } catch (InvalidProtocolBufferException e) {
            // The client will see what is wrong with it.
            return false;
        }
    }

    /**
     * The read of a public key, or of the hash of a private key.
     *
     * @param version null if the endorser has not found the key
     */
    private record Read(
            Space space, ByteString key, @Nullable Version version) {}

    private static void addReads(NsReadWriteSet chaincode, List<Read> reads) throws InvalidProtocolBufferException {
        Space keys = Space.ofPublic(chaincode.getNamespace());
        for (KVRead read : BoundedParser.parse(chaincode.getRwset(), KVRWSet.getDefaultInstance())
                .getReadsList()) {
            reads.add(new Read(keys, read.getKeyBytes(), read.hasVersion() ? read.getVersion() : null));
        }
        for (CollectionHashedReadWriteSet collection : chaincode.getCollectionHashedRwsetList()) {
            Space hashes = new Space(chaincode.getNamespaceBytes(), collection.getCollectionNameBytes());
            for (KVReadHash read : BoundedParser.parse(collection.getHashedRwset(), HashedRWSet.getDefaultInstance())
                    .getHashedReadsList()) {
                reads.add(new Read(hashes, read.getKeyHash(), read.hasVersion() ? read.getVersion() : null));
            }
        }
    }

    private boolean isStale(Read read) {
        Optional<Height> ours = state.get(read.space(), read.key()).map(StateEntry::version);
        Version seen = read.version();
        if (seen == null) {
            return ours.filter(this::isExpected).isPresent();
        }
        Height theirs = new Height(seen.getBlockNum(), seen.getTxNum());
        return ours.map(version -> isExpected(version) && theirs.compareTo(version) < 0)
                .orElseGet(() -> isExpected(theirs));
    }

    private boolean isExpected(Height version) {
        return Long.compareUnsigned(version.block(), height) < 0;
    }
}
