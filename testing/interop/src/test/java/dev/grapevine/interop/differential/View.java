package dev.grapevine.interop.differential;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Parser;
import dev.grapevine.base.Sha256;
import dev.grapevine.chaincode.script.Invocation;
import dev.grapevine.ledger.simulator.Simulator;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.proto.Hex;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockMetadataIndex;
import org.hyperledger.fabric.protos.ledger.queryresult.KV;
import org.hyperledger.fabric.protos.ledger.queryresult.KeyModification;
import org.hyperledger.fabric.protos.ledger.rwset.CollectionPvtReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.NsPvtReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.TxPvtReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWrite;
import org.hyperledger.fabric.protos.peer.BlockAndPrivateData;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.GetHistoryForKey;
import org.hyperledger.fabric.protos.peer.GetState;
import org.hyperledger.fabric.protos.peer.GetStateByRange;
import org.hyperledger.fabric.protos.peer.GetStateMetadata;
import org.hyperledger.fabric.protos.peer.QueryResponse;

/** Collects everything that a client can learn from one peer about a channel. */
final class View {
    /** The result of reading a key that has a hash and no matching value. */
    static final String UNAVAILABLE = "unavailable";

    private final Channel channel;
    private final Peer peer;
    private final Map<Fact, String> facts = new LinkedHashMap<>();

    private View(Channel channel, Peer peer) {
        this.channel = channel;
        this.peer = peer;
    }

    /** Deliver is read while the peer may still be busy, because listeners do not wait for readiness either. */
    static Map<Fact, String> of(Channel channel, Peer peer) {
        View view = new View(channel, peer);
        peer.deliver(channel.id, peer.firstBlock(channel.id), channel.height() - 1)
                .forEach(view::addBlock);
        peer.awaitIdle(channel.id);
        peer.retry("runs the chaincode", () -> channel.query(peer, List.of()).join());
        view.readState();
        return view.facts;
    }

    private void addBlock(BlockAndPrivateData delivered) {
        Block block = delivered.getBlock();
        long number = block.getHeader().getNumber();
        List<ByteString> metadata = block.getMetadata().getMetadataList();
        ByteString codes = metadata.get(BlockMetadataIndex.TRANSACTIONS_FILTER_VALUE);
        facts.put(
                new Fact(Fact.Kind.BLOCK, Height.ofBlock(number), "", ""),
                "content=%s codes=%s commitHash=%s"
                        .formatted(
                                Hex.of(Sha256.of(
                                        block.getHeader().toByteString(),
                                        block.getData().toByteString())),
                                Hex.of(codes),
                                Hex.of(metadata.get(BlockMetadataIndex.COMMIT_HASH_VALUE))));
        delivered
                .getPrivateDataMapMap()
                .forEach((index, sets) -> addWrites(
                        codes.byteAt(index.intValue()) == 0 ? Fact.Kind.WRITE : Fact.Kind.INVALID_WRITE,
                        new Height(number, index),
                        sets));
    }

    private void addWrites(Fact.Kind kind, Height place, TxPvtReadWriteSet sets) {
        for (NsPvtReadWriteSet chaincode : sets.getNsPvtRwsetList()) {
            for (CollectionPvtReadWriteSet set : chaincode.getCollectionPvtRwsetList()) {
                for (KVWrite write :
                        Invocation.parse(set.getRwset(), KVRWSet.parser()).getWritesList()) {
                    facts.put(
                            new Fact(kind, place, set.getCollectionName(), write.getKey()),
                            write.getIsDelete() ? "deleted" : write.getValue().toStringUtf8());
                }
            }
        }
    }

    /** A read of a value that has just gone missing waits for it, so the proposals run concurrently. */
    private void readState() {
        List<Runnable> results = new ArrayList<>();
        for (String collection : Stream.concat(Stream.of(Workload.PUBLIC), Workload.COLLECTIONS.stream())
                .toList()) {
            results.add(readRange(collection));
            Workload.KEYS.forEach(key -> results.add(readKey(collection, key)));
        }
        results.forEach(Runnable::run);
    }

    private Runnable readKey(String collection, String key) {
        boolean isPublic = collection.equals(Workload.PUBLIC);
        GetState.Builder get = GetState.newBuilder().setCollection(collection).setKey(key);
        CompletableFuture<List<ChaincodeMessage>> query = channel.query(
                peer,
                List.of(
                        RelayChaincode.request(ChaincodeMessage.Type.GET_STATE, get),
                        RelayChaincode.request(
                                ChaincodeMessage.Type.GET_STATE_METADATA,
                                GetStateMetadata.newBuilder()
                                        .setCollection(collection)
                                        .setKey(key)),
                        isPublic
                                ? RelayChaincode.request(
                                        ChaincodeMessage.Type.GET_HISTORY_FOR_KEY,
                                        GetHistoryForKey.newBuilder().setKey(key))
                                : RelayChaincode.request(ChaincodeMessage.Type.GET_PRIVATE_DATA_HASH, get)));
        return () -> {
            List<ChaincodeMessage> responses = query.join();
            Fact read = Fact.ofKey(Fact.Kind.READ, collection, key);
            boolean isUnavailable = responses.get(0).getPayload().toStringUtf8().contains(Simulator.NOT_AVAILABLE);
            add(read, isUnavailable ? UNAVAILABLE : payload(responses.get(0)).toStringUtf8());
            add(read.as(Fact.Kind.POLICY), Hex.of(payload(responses.get(1))));
            if (isPublic) {
                addHistory(key, responses.get(2));
            } else {
                add(read.as(Fact.Kind.HASH), Hex.of(payload(responses.get(2))));
            }
        };
    }

    private void addHistory(String key, ChaincodeMessage response) {
        List<KeyModification> entries = results(response, KeyModification.parser());
        assertThat(entries)
                .as("the history of %s on %s", key, peer)
                .map(entry -> channel.placeOf(entry.getTxId()))
                .doesNotHaveDuplicates()
                .isSortedAccordingTo(Comparator.reverseOrder());
        entries.forEach(entry -> facts.put(
                new Fact(Fact.Kind.HISTORY, channel.placeOf(entry.getTxId()), Workload.PUBLIC, key),
                (entry.getIsDelete() ? "deleted" : entry.getValue().toStringUtf8()) + " at "
                        + entry.getTimestamp().getSeconds()));
    }

    private Runnable readRange(String collection) {
        GetStateByRange.Builder all = GetStateByRange.newBuilder().setCollection(collection);
        CompletableFuture<List<ChaincodeMessage>> query =
                channel.query(peer, List.of(RelayChaincode.request(ChaincodeMessage.Type.GET_STATE_BY_RANGE, all)));
        return () -> {
            List<KV> entries = results(query.join().get(0), KV.parser());
            assertThat(entries)
                    .as("the range of '%s' on %s", collection, peer)
                    .map(KV::getKey)
                    .doesNotHaveDuplicates()
                    .isSorted();
            entries.forEach(entry -> facts.put(
                    Fact.ofKey(Fact.Kind.RANGE, collection, entry.getKey()),
                    entry.getValue().toStringUtf8()));
        };
    }

    private <T> List<T> results(ChaincodeMessage response, Parser<T> parser) {
        QueryResponse page = Invocation.parse(payload(response), QueryResponse.parser());
        assertThat(page.getHasMore()).as("whether a result has a second page").isFalse();
        return page.getResultsList().stream()
                .map(result -> Invocation.parse(result.getResultBytes(), parser))
                .toList();
    }

    private ByteString payload(ChaincodeMessage response) {
        if (response.getType() != ChaincodeMessage.Type.RESPONSE) {
            throw new AssertionError(
                    "a read fails on " + peer + ": " + response.getPayload().toStringUtf8());
        }
        return response.getPayload();
    }

    private void add(Fact fact, String value) {
        if (!value.isEmpty()) {
            facts.put(fact, value);
        }
    }
}
