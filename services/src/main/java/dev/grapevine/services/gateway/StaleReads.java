package dev.grapevine.services.gateway;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.ledger.chain.ChannelState;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.proto.BoundedParser;
import java.util.Optional;
import org.hyperledger.fabric.protos.ledger.rwset.NsReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.TxReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRead;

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
            int left = MOST;
            for (NsReadWriteSet chaincode : results.getNsRwsetList()) {
                Space keys = Space.ofPublic(chaincode.getNamespace());
                for (KVRead read : BoundedParser.parse(chaincode.getRwset(), KVRWSet.getDefaultInstance())
                        .getReadsList()) {
                    if (left-- == 0) {
                        return false;
                    }
                    if (isStale(keys, read)) {
                        return true;
                    }
                }
            }
            return false;
        } catch (InvalidProtocolBufferException e) {
            // The client will see what is wrong with it.
            return false;
        }
    }

    private boolean isStale(Space keys, KVRead read) {
        Optional<Height> ours =
                state.get(keys, ByteString.copyFromUtf8(read.getKey())).map(StateEntry::version);
        if (!read.hasVersion()) {
            return ours.filter(this::isExpected).isPresent();
        }
        Height theirs =
                new Height(read.getVersion().getBlockNum(), read.getVersion().getTxNum());
        return ours.map(version -> isExpected(version) && theirs.compareTo(version) < 0)
                .orElseGet(() -> isExpected(theirs));
    }

    private boolean isExpected(Height version) {
        return Long.compareUnsigned(version.block(), height) < 0;
    }
}
