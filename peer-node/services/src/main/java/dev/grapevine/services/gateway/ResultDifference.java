package dev.grapevine.services.gateway;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Charge;
import dev.grapevine.ledger.reason.ClientText;
import dev.grapevine.proto.BoundedParser;
import dev.grapevine.proto.Hex;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.ledger.rwset.CollectionHashedReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.NsReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.TxReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRead;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWrite;
import org.hyperledger.fabric.protos.peer.ChaincodeAction;
import org.hyperledger.fabric.protos.peer.ChaincodeEvent;
import org.hyperledger.fabric.protos.peer.ProposalResponsePayload;
import org.jspecify.annotations.Nullable;

/**
 * Says in what the results of two endorsers differ. Other reads mean that one peer is behind the other; other writes, that the chaincode does
 * not do the same each time.
 */
public final class ResultDifference {
    /** Two long values are shown from this many bytes before their first difference. */
    private static final int CONTEXT_BYTES = 40;

    private final boolean detailed;
    private final List<String> parts = new ArrayList<>();

    /** Counts the objects of dense read-write sets while they are compared. */
    private final Charge objects = Account.CHAINCODE.quota().open(ResultDifference.class);

    private ResultDifference(boolean detailed) {
        this.detailed = detailed;
    }

    /** Names the parts that differ. The text is for the log, so it has no keys or values. */
    static String between(ByteString one, ByteString other) {
        return new ResultDifference(false).describe(one, other);
    }

    /** Also shows the first key that differs in each part, with both values, escaped. */
    public static String inDetail(ByteString one, ByteString other) {
        return new ResultDifference(true).describe(one, other);
    }

    private String describe(ByteString one, ByteString other) {
        try (objects) {
            compare(action(one), action(other));
        } catch (BoundedParser.TooDenseException e) {
            return "they cannot be compared: " + e.getMessage();
        } catch (InvalidProtocolBufferException e) {
            return "one does not parse: " + e.getMessage();
        }
        return parts.isEmpty() ? "their encoding only" : String.join(", ", parts);
    }

    /** The actions of a chaincode, out of a serialised protos.ProposalResponsePayload. */
    public static ChaincodeAction action(ByteString result) throws InvalidProtocolBufferException {
        return BoundedParser.parse(
                BoundedParser.parse(result, ProposalResponsePayload.getDefaultInstance())
                        .getExtension(),
                ChaincodeAction.getDefaultInstance());
    }

    private void compare(ChaincodeAction one, ChaincodeAction other) throws InvalidProtocolBufferException {
        note(
                "the response",
                one.getResponse(),
                other.getResponse(),
                response -> Map.of("payload", response.getPayload()));
        note("the event", one.getEvents(), other.getEvents(), ResultDifference::eventFields);
        note("the chaincode's version", one.getChaincodeId(), other.getChaincodeId());
        Map<String, NsReadWriteSet> ours = chaincodes(one);
        Map<String, NsReadWriteSet> theirs = chaincodes(other);
        Set<String> all = new TreeSet<>(ours.keySet());
        all.addAll(theirs.keySet());
        for (String name : all) {
            compare(
                    name,
                    ours.getOrDefault(name, NsReadWriteSet.getDefaultInstance()),
                    theirs.getOrDefault(name, NsReadWriteSet.getDefaultInstance()));
        }
    }

    private Map<String, NsReadWriteSet> chaincodes(ChaincodeAction action) throws InvalidProtocolBufferException {
        Map<String, NsReadWriteSet> byName = new TreeMap<>();
        BoundedParser.parse(action.getResults(), TxReadWriteSet.getDefaultInstance(), objects::tryAdd)
                .getNsRwsetList()
                .forEach(chaincode -> byName.put(chaincode.getNamespace(), chaincode));
        return byName;
    }

    private void compare(String name, NsReadWriteSet one, NsReadWriteSet other) throws InvalidProtocolBufferException {
        KVRWSet ours = BoundedParser.parse(one.getRwset(), KVRWSet.getDefaultInstance(), objects::tryAdd);
        KVRWSet theirs = BoundedParser.parse(other.getRwset(), KVRWSet.getDefaultInstance(), objects::tryAdd);
        note("the reads of " + name, ours.getReadsList(), theirs.getReadsList(), ResultDifference::versions);
        note("the range queries of " + name, ours.getRangeQueriesInfoList(), theirs.getRangeQueriesInfoList());
        note("the writes of " + name, ours.getWritesList(), theirs.getWritesList(), ResultDifference::values);
        note(
                "the state-based endorsement policies of " + name,
                ours.getMetadataWritesList(),
                theirs.getMetadataWritesList());
        note(
                "the private data of " + name,
                one.getCollectionHashedRwsetList(),
                other.getCollectionHashedRwsetList(),
                ResultDifference::hashes);
    }

    private static Map<String, ByteString> eventFields(ByteString serialised) {
        try {
            ChaincodeEvent event = BoundedParser.parse(serialised, ChaincodeEvent.getDefaultInstance());
            return Map.of("name", event.getEventNameBytes(), "payload", event.getPayload());
        } catch (InvalidProtocolBufferException e) {
            return Map.of("bytes", serialised);
        }
    }

    private static Map<String, ByteString> versions(List<KVRead> reads) {
        Map<String, ByteString> versions = new TreeMap<>();
        for (KVRead read : reads) {
            String version = read.hasVersion()
                    ? read.getVersion().getBlockNum() + ":" + read.getVersion().getTxNum()
                    : "none";
            versions.put("version of key " + ClientText.quoted(read.getKeyBytes()), ByteString.copyFromUtf8(version));
        }
        return versions;
    }

    private static Map<String, ByteString> values(List<KVWrite> writes) {
        Map<String, ByteString> values = new TreeMap<>();
        writes.forEach(write -> values.put("key " + ClientText.quoted(write.getKeyBytes()), write.getValue()));
        return values;
    }

    private static Map<String, ByteString> hashes(List<CollectionHashedReadWriteSet> collections) {
        Map<String, ByteString> hashes = new TreeMap<>();
        collections.forEach(collection -> hashes.put(
                "hash of collection " + ClientText.name(collection.getCollectionNameBytes()),
                ByteString.copyFromUtf8(Hex.of(Sha256.of(collection.getHashedRwset())))));
        return hashes;
    }

    private void note(String part, Object one, Object other) {
        note(part, one, other, whole -> Map.of());
    }

    private <T> void note(String part, T one, T other, Function<T, Map<String, ByteString>> items) {
        if (!one.equals(other)) {
            parts.add(detailed ? part + firstDifference(items.apply(one), items.apply(other)) : part);
        }
    }

    /** Shows the first item that differs with both values, in brackets after a space. The text is empty if no item differs. */
    public static String firstDifference(Map<String, ByteString> one, Map<String, ByteString> other) {
        return Stream.concat(one.keySet().stream(), other.keySet().stream())
                .filter(item -> !Objects.equals(one.get(item), other.get(item)))
                .min(Comparator.naturalOrder())
                .map(item -> " (" + item + ": " + excerpt(one.get(item), other.get(item)) + " versus "
                        + excerpt(other.get(item), one.get(item)) + ")")
                .orElse("");
    }

    private static String excerpt(@Nullable ByteString value, @Nullable ByteString other) {
        if (value == null) {
            return "nothing";
        }
        int start = other == null ? 0 : Arrays.mismatch(value.toByteArray(), other.toByteArray()) - CONTEXT_BYTES;
        return start > 0 ? "…" + ClientText.value(value.substring(start)) : ClientText.value(value);
    }
}
