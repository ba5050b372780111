package dev.grapevine.replication.privdata;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.ledger.privatedata.Kept;
import dev.grapevine.ledger.privatedata.MissingCount;
import dev.grapevine.ledger.privatedata.MissingSet;
import dev.grapevine.ledger.privatedata.PrivateDataListener;
import dev.grapevine.ledger.privatedata.PrivateLedger;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.privatedata.Receipt;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.replication.privdata.ModelChain.Written;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;
import org.hyperledger.fabric.protos.gossip.PvtDataDigest;
import org.hyperledger.fabric.protos.gossip.PvtDataElement;
import org.jspecify.annotations.Nullable;

/** Private data in memory, by the rules of the ledger on disk. Every call takes a millisecond. */
class ModelLedger implements PrivateLedger {
    final Map<SetId, ByteString> stored = new HashMap<>();
    final Map<String, ByteString> pushed = new HashMap<>();
    final NavigableMap<SetId, MissingSet> missing = new TreeMap<>();
    final List<PrivateDataListener> listeners = new ArrayList<>();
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
        List<MissingSet> lacking = new ArrayList<>();
        for (Written set : chain.blocks.get((int) block)) {
            ByteString bytes = pushed.remove(set.transaction());
            if (isOurs(set.name(), block) && set.bytes().equals(bytes)) {
                stored.put(set.name(), bytes);
            } else if (isOurs(set.name(), block)) {
                lacking.add(wanted(set, set.endorsers()));
            }
        }
        lacking.forEach(set -> missing.put(set.id(), set));
        listeners.forEach(listener -> listener.missing(lacking));
        if (chain.definesAnything(block)) {
            chain.blocks.stream()
                    .limit(height)
                    .flatMap(List::stream)
                    .filter(set -> chain.entitles(organisation, set.name(), height) && !stored.containsKey(set.name()))
                    .forEach(set -> missing.put(set.name(), wanted(set, Set.of())));
            listeners.forEach(PrivateDataListener::listChanged);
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

    private boolean isOurs(SetId set, long block) {
        return chain.members(set.collection(), block).contains(organisation);
    }

    private List<SignaturePolicyEnvelope> policies(SetId set) {
        return Stream.of(height, Math.min(height, set.block()))
                .map(block -> chain.policy(set.collection(), block))
                .distinct()
                .toList();
    }

    MissingSet wanted(Written set, Set<ByteString> endorsers) {
        return new MissingSet(
                set.name(),
                ByteString.copyFromUtf8(set.transaction()),
                loop.wallTime(),
                set.expiry(),
                policies(set.name()),
                endorsers);
    }

    private <T> void answer(BiConsumer<@Nullable T, @Nullable Throwable> done, Supplier<T> work) {
        loop.schedule(Duration.ofMillis(1), () -> done.accept(work.get(), null));
    }

    @Override
    public Runnable listen(PrivateDataListener listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    @Override
    public long height() {
        return height;
    }

    @Override
    public List<MissingCount> missingCounts() {
        return missing.values().stream()
                .collect(Collectors.groupingBy(set -> set.id().collection(), TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(sets -> new MissingCount(
                        sets.getKey(),
                        sets.getValue().size(),
                        0,
                        sets.getValue().get(0).since()))
                .toList();
    }

    @Override
    public void keep(
            PrivateWriteSet set, ByteString sender, BiConsumer<@Nullable Verdict<Kept>, @Nullable Throwable> done) {
        answer(done, () -> {
            missing.values().stream()
                    .filter(lacking -> lacking.transaction().equals(set.transaction()))
                    .findFirst()
                    .ifPresentOrElse(
                            lacking -> take(lacking.id(), List.of(set.writes())),
                            () -> pushed.put(set.transaction().toStringUtf8(), set.writes()));
            return Verdict.accepted(Kept.of(true, Optional.empty()));
        });
    }

    @Override
    public void keepEndorsed(PrivateWriteSet set, BiConsumer<@Nullable Verdict<Kept>, @Nullable Throwable> done) {
        keep(set, ByteString.EMPTY, done);
    }

    @Override
    public <T> void read(Supplier<T> query, BiConsumer<@Nullable T, @Nullable Throwable> done) {
        answer(done, query);
    }

    /** Stores whatever matches, entitled or not, so that a test sees what other peers give away. */
    private Receipt take(SetId name, List<ByteString> payloads) {
        Written set = chain.find(name).orElseThrow();
        if (!payloads.contains(set.bytes())) {
            return Receipt.MISMATCH;
        }
        if (name.block() >= height) {
            pushed.put(set.transaction(), set.bytes());
        } else if (set.expiry() == 0 || set.expiry() >= height) {
            stored.put(name, set.bytes());
            missing.remove(name);
            listeners.forEach(listener -> listener.arrived(name, List.of()));
        }
        return Receipt.TAKEN;
    }

    @Override
    public void offer(
            Map<SetId, List<ByteString>> sets,
            ByteString sender,
            BiConsumer<@Nullable Map<SetId, Receipt>, @Nullable Throwable> done) {
        answer(
                done,
                () -> new TreeMap<>(sets)
                        .entrySet().stream()
                                .collect(Collectors.toMap(
                                        Map.Entry::getKey, set -> take(set.getKey(), set.getValue()))));
    }

    @Override
    public List<PvtDataElement> find(List<PvtDataDigest> wanted, Predicate<Policy> mayHave, long maxBytes) {
        return wanted.stream()
                .filter(digest -> policies(SetId.of(digest)).stream()
                        .anyMatch(policy ->
                                mayHave.test(SignaturePolicy.compile(policy).value())))
                .map(digest -> PvtDataElement.newBuilder()
                        .setDigest(digest)
                        .addAllPayload(Stream.ofNullable(givable(digest)).toList())
                        .build())
                .toList();
    }

    /** Sets are endorsed at the height of their block, and a pushed set is given from that height on. */
    private @Nullable ByteString givable(PvtDataDigest digest) {
        return digest.getBlockSeq() == height ? pushed.get(digest.getTxId()) : stored.get(SetId.of(digest));
    }

    @Override
    public List<List<ByteString>> attachments(long first, int count, Predicate<Policy> mayHave, long maxBytes) {
        return List.of();
    }

    /** What is attached are the bare sets. */
    @Override
    public void prepare(
            Block block,
            List<ByteString> attached,
            ByteString sender,
            BiConsumer<@Nullable List<MissingSet>, @Nullable Throwable> done) {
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
    public List<MissingSet> missing(@Nullable SetId after, int limit) {
        return (after == null ? missing : missing.headMap(after, false))
                .descendingMap().values().stream().limit(limit).toList();
    }
}
