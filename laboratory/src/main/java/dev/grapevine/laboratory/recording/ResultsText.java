package dev.grapevine.laboratory.recording;

import com.google.protobuf.ByteString;
import org.hyperledger.fabric.protos.ledger.rwset.CollectionHashedReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.NsReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.TxReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.HashedRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;

/** The results of a transaction as text, so that a person sees what differs. */
final class ResultsText {
    private ResultsText() {}

    static String of(ByteString results) {
        StringBuilder text = new StringBuilder();
        for (NsReadWriteSet namespace :
                Recording.parse(results, TxReadWriteSet.getDefaultInstance()).getNsRwsetList()) {
            text.append(namespace.getNamespace())
                    .append(" { ")
                    .append(Recording.parse(namespace.getRwset(), KVRWSet.getDefaultInstance()));
            for (CollectionHashedReadWriteSet collection : namespace.getCollectionHashedRwsetList()) {
                text.append(collection.getCollectionName())
                        .append(" { ")
                        .append(Recording.parse(collection.getHashedRwset(), HashedRWSet.getDefaultInstance()))
                        .append("} ");
            }
            text.append("} ");
        }
        return text.toString();
    }
}
