package dev.grapevine.privdata;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.privdata.ModelChain.Written;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.time.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;
import org.hyperledger.fabric.protos.gossip.PrivatePayload;
import org.hyperledger.fabric.protos.gossip.PvtDataDigest;
import org.hyperledger.fabric.protos.gossip.PvtDataElement;
import org.jspecify.annotations.Nullable;

/** Private data in memory, by the rules of the ledger on disk. Every call takes a millisecond. */
class ModelLedger implements PrivateLedger {
    final Map<SetName, ByteString> stored = new HashMap<>();
    final Map<String, ByteString> pushed = new HashMap<>();
    final NavigableMap<SetName, WantedSet> missing = new TreeMap<>();
    final List<Listener> listeners = new ArrayList<>();
    Scheduler loop;
    private final ModelChain chain;
    private final MspId organisation;
    private long height = 1;

    ModelLedger(ModelChain chain, MspId organisation, Scheduler loop) {
        this.chain = chain;
        this.organisation = organisation;
        this.loop = loop;
    }

    /** Commits the next block. */
    void commit() {
        long block = height++;
        List<WantedSet> lacking = new ArrayList<>();
        for (Written set : chain.blocks.get((int) block)) {
            ByteString bytes = pushed.remove(set.transaction());
            if (isOurs(set.name(), block) && set.bytes().equals(bytes)) {
                stored.put(set.name(), bytes);
            } else if (isOurs(set.name(), block)) {
                lacking.add(wanted(set, set.endorsers()));
            }
        }
        lacking.forEach(set -> missing.put(set.name(), set));
        listeners.forEach(listener -> listener.missing(lacking));
        if (chain.definesAnything(block)) {
            chain.blocks.stream()
                    .limit(height)
                    .flatMap(List::stream)
                    .filter(set -> chain.entitles(organisation, set.name(), height) && !stored.containsKey(set.name()))
                    .forEach(set -> missing.put(set.name(), wanted(set, Set.of())));
            listeners.forEach(Listener::listChanged);
        }
        chain.blocks.stream()
                .skip(Math.max(0, block - 64))
                .limit(64)
                .flatMap(List::stream)
                .filter(set -> set.expiry() != 0 && set.expiry() < height)
                .forEach(set -> {
                    stored.remove(set.name());
                    missing.remove(set.name());
                });
    }

    private boolean isOurs(SetName set, long block) {
        return chain.members(set.collection(), block).contains(organisation);
    }

    private List<SignaturePolicyEnvelope> policies(SetName set) {
        return Stream.of(height, Math.min(height, set.block()))
                .map(block -> chain.policy(set.collection(), block))
                .distinct()
                .toList();
    }

    WantedSet wanted(Written set, Set<ByteString> endorsers) {
        return new WantedSet(
                set.name(), set.transaction(), loop.wallTime(), set.expiry(), policies(set.name()), endorsers);
    }

    private <T> void answer(BiConsumer<@Nullable T, @Nullable Throwable> done, Supplier<T> work) {
        loop.schedule(Duration.ofMillis(1), () -> done.accept(work.get(), null));
    }

    @Override
    public void listen(Listener listener) {
        listeners.add(listener);
    }

    @Override
    public long height() {
        return height;
    }

    @Override
    public List<Shortage> shortages() {
        return missing.values().stream()
                .collect(Collectors.groupingBy(set -> set.name().collection(), TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(sets -> new Shortage(
                        "basic",
                        sets.getKey(),
                        sets.getValue().size(),
                        sets.getValue().get(0).since()))
                .toList();
    }

    @Override
    public void keep(
            PrivatePayload set,
            PkiId sender,
            Instant arrival,
            BiConsumer<@Nullable Verdict<Kept>, @Nullable Throwable> done) {
        answer(done, () -> {
            missing.values().stream()
                    .filter(lacking -> lacking.transaction().equals(set.getTxId()))
                    .findFirst()
                    .ifPresentOrElse(
                            lacking -> take(lacking.name(), List.of(set.getPrivateRwset())),
                            () -> pushed.put(set.getTxId(), set.getPrivateRwset()));
            return Verdict.accepted(new Kept(true, Policy.missing("unused"), 0, 0));
        });
    }

    /** Stores whatever matches, entitled or not, so that a test sees what other peers give away. */
    private Receipt take(SetName name, List<ByteString> payloads) {
        Written set = chain.find(name).orElseThrow();
        if (!payloads.contains(set.bytes())) {
            return Receipt.MISMATCH;
        }
        if (name.block() >= height) {
            pushed.put(set.transaction(), set.bytes());
        } else if (set.expiry() == 0 || set.expiry() >= height) {
            stored.put(name, set.bytes());
            missing.remove(name);
            listeners.forEach(listener -> listener.arrived(name));
        }
        return Receipt.TAKEN;
    }

    @Override
    public void offer(
            Map<SetName, List<ByteString>> sets,
            PkiId sender,
            BiConsumer<@Nullable Map<SetName, Receipt>, @Nullable Throwable> done) {
        answer(
                done,
                () -> new TreeMap<>(sets)
                        .entrySet().stream()
                                .collect(Collectors.toMap(
                                        Map.Entry::getKey, set -> take(set.getKey(), set.getValue()))));
    }

    @Override
    public void find(
            List<PvtDataDigest> wanted,
            Predicate<Policy> mayHave,
            long maxBytes,
            BiConsumer<@Nullable List<PvtDataElement>, @Nullable Throwable> done) {
        answer(
                done,
                () -> wanted.stream()
                        .filter(digest -> policies(SetName.of(digest)).stream()
                                .anyMatch(policy -> mayHave.test(
                                        SignaturePolicy.compile(policy).value())))
                        .map(digest -> PvtDataElement.newBuilder()
                                .setDigest(digest)
                                .addAllPayload(
                                        Stream.ofNullable(givable(digest)).toList())
                                .build())
                        .toList());
    }

    /** Sets are endorsed at the height of their block, and a pushed set is given from that height on. */
    private @Nullable ByteString givable(PvtDataDigest digest) {
        return digest.getBlockSeq() == height ? pushed.get(digest.getTxId()) : stored.get(SetName.of(digest));
    }

    @Override
    public void attachments(
            long first,
            int count,
            Predicate<Policy> mayHave,
            long maxBytes,
            BiConsumer<@Nullable List<List<ByteString>>, @Nullable Throwable> done) {
        answer(done, List::of);
    }

    /** What is attached are the bare sets. */
    @Override
    public void prepare(
            Block block,
            List<ByteString> attached,
            ByteString sender,
            BiConsumer<@Nullable List<WantedSet>, @Nullable Throwable> done) {
        int number = (int) block.getHeader().getNumber();
        answer(
                done,
                () -> chain.blocks.get(number).stream()
                        .filter(set -> isOurs(set.name(), height)
                                && take(set.name(), attached) != Receipt.TAKEN
                                && number >= height
                                && !pushed.containsKey(set.transaction()))
                        .map(set -> wanted(set, set.endorsers()))
                        .toList());
    }

    @Override
    public void missing(
            @Nullable SetName after, int limit, BiConsumer<@Nullable List<WantedSet>, @Nullable Throwable> done) {
        answer(
                done,
                () -> (after == null ? missing : missing.headMap(after, false))
                        .descendingMap().values().stream().limit(limit).toList());
    }
}
