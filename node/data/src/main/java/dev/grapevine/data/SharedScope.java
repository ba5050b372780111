package dev.grapevine.data;

import static dev.grapevine.proto.metrics.GossipMetrics.GOSSIP_DATA_BYTES;
import static dev.grapevine.proto.metrics.GossipMetrics.GOSSIP_DATA_ENTRIES;
import static dev.grapevine.proto.metrics.GossipMetrics.GOSSIP_DROPPED;

import dev.grapevine.base.BoundedMap;
import dev.grapevine.data.repair.Fetcher;
import dev.grapevine.data.repair.PartDigest;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.RateLimit;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.extension.DataDigest;
import dev.grapevine.proto.extension.DataEntries;
import dev.grapevine.proto.extension.DataNames;
import dev.grapevine.proto.extension.DataRequest;
import dev.grapevine.proto.extension.Extension;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The data of one scope: the entries that this peer holds, writes, and exchanges with the other members. On the loop only. */
final class SharedScope {
    /** Anything older was found by repair, and others find it in the same way. */
    private static final Duration FRESH = Duration.ofSeconds(10);

    private static final int MOST_UNWANTED = 10_000;
    private static final int MESSAGES_OF_AN_ANSWER = 8;

    /** For each peer, see {@link #rateLimit}; whoever has just started needs the most of both. */
    private static final int DIGESTS_PER_SECOND = 20;

    private static final int ANSWERS_PER_SECOND = 100;

    private final Scope scope;
    private final DataPorts ports;
    private final EntryStore store;
    private final Intake intake;
    private final Author author;
    private final OwnWrites writes = new OwnWrites();
    private final Spread spread;
    private final Fetcher fetcher;
    private final Sources sources;
    private final Repair repair;
    private final ScopeSaver memory;
    private final Receipts receipts;
    private final Renewal renewal;
    private final Retirement retirement;
    private final EarlierData earlier;
    private final RateLimit pace;
    private final RateLimit digests;
    private final RateLimit answers;
    private final Confirmations confirmations;
    private final List<Runnable> waiting = new ArrayList<>();
    private final List<Runnable> early = new ArrayList<>();
    private final CompletableFuture<Void> loaded = new CompletableFuture<>();

    private @Nullable Handover handover;
    private boolean isCaughtUp;
    private boolean isComplete;
    private boolean stopped;

    /** Names of entries that we will not take, each with whether a later write has replaced it. The others were refused. */
    private final Map<Long, Boolean> unwanted = BoundedMap.ofLastPut(MOST_UNWANTED);

    SharedScope(Scope scope, DataLimits limits, DataPorts ports) {
        this.scope = scope;
        this.ports = ports;
        this.store = new EntryStore(limits, ports.rules());
        this.intake = new Intake(scope, limits, ports);
        this.author = new Author(scope, limits, ports, intake, store);
        this.spread = new Spread(scope, ports, store, rateLimit(ports, limits.writesPerSecond()));
        this.pace = rateLimit(ports, 2 * limits.writesPerSecond());
        this.digests = rateLimit(ports, DIGESTS_PER_SECOND);
        this.answers = rateLimit(ports, ANSWERS_PER_SECOND);
        this.sources = new Sources(scope, ports);
        this.repair = new Repair(scope, ports, store, sources, this::caughtUp);
        ScopeParts parts = new ScopeParts(
                scope,
                limits,
                ports,
                store,
                intake,
                author,
                writes,
                ports.scheduler().wallTime());
        this.memory = new ScopeSaver(parts, this::saved);
        this.fetcher = new Fetcher(
                ports.scheduler(),
                name -> store.find(name) == null && !unwanted.containsKey(name),
                this::ask,
                repair::fetched,
                repair::missedSome);
        this.confirmations = new Confirmations(parts, memory);
        this.receipts = new Receipts(parts, memory, () -> handover != null, name -> unwanted.getOrDefault(name, false));
        this.retirement = new Retirement(parts, memory, this::announce, fetcher::isIdle);
        this.renewal = new Renewal(parts, this::announce, retirement::publishInTurn);
        this.earlier = new EarlierData(parts);
        Meters.Gauge entries = GOSSIP_DATA_ENTRIES.in(ports.meters(), scope.name());
        Meters.Gauge bytes = GOSSIP_DATA_BYTES.in(ports.meters(), scope.name());
        store.addListener((collection, key, before, after) -> {
            entries.set(store.size());
            bytes.set((double) store.bytes());
        });
    }

    /** Allows each peer so many a second, and after a pause those of ten seconds at once. */
    private static RateLimit rateLimit(DataPorts ports, int perSecond) {
        return new RateLimit(ports.scheduler(), perSecond, (int) Math.min(Integer.MAX_VALUE, 10L * perSecond), 10_000);
    }

    Scope scope() {
        return scope;
    }

    EntryStore store() {
        return store;
    }

    /** Loads the saved entries, and adds some that must not depend on the disk. */
    void load(List<Entry> carried) {
        memory.load(saved -> {
            ports.scheduler().attempt(() -> restore(saved, carried));
            endLoading();
            complete();
        });
    }

    private void endLoading() {
        loaded.complete(null);
        early.forEach(ports.scheduler()::attempt);
        early.clear();
    }

    /** Completes when the saved entries can be read or have turned out to be unreadable, or when the scope is left. */
    CompletableFuture<Void> loaded() {
        return loaded;
    }

    void whenLoaded(Runnable task) {
        if (loaded.isDone()) {
            task.run();
        } else {
            early.add(task);
        }
    }

    private void restore(SavedScope saved, List<Entry> carried) {
        if (!saved.entries().isEmpty()) {
            sources.foundStoredEntries();
        }
        saved.retired().forEach(store.retired()::merge);
        for (Entry entry :
                Stream.concat(carried.stream(), saved.entries().stream()).toList()) {
            if (!store.isHeldOrReplaced(entry.claim())) {
                author.seen(entry);
                store.put(entry);
            }
        }

        if (!stopped) {
            review();
            saved.entries().forEach(renewal::claim);
            repair.stir();
            extendHandover(saved.entries());
        }
    }

    /** A member that starts outside a group may begin its handover before the disk has been read. */
    private void extendHandover(List<Entry> restored) {
        Handover begun = handover;
        if (begun != null && begun.result().isDone()) {
            handover = null;
            CompletableFuture<Integer> unused = handOver(false);
        } else if (begun != null) {
            restored.forEach(begun::add);
        }
    }

    private void saved() {
        confirmations.update();
        receipts.update();
        retirement.saved();
    }

    /** Compares entries with the neighbours; called also when a member has come. */
    void look() {
        repair.stir();
    }

    private void caughtUp() {
        isCaughtUp = true;
        complete();
    }

    private void complete() {
        if (stopped || !loaded.isDone() || !isCaughtUp) {
            return;
        }
        isComplete = true;
        ports.scheduler().attempt(() -> {
            retirement.sweep(entry -> true);
            maintain();
        });
        waiting.forEach(Runnable::run);
        waiting.clear();
    }

    boolean isComplete() {
        return isComplete;
    }

    /** Runs a task once this peer has caught up with the other members, or has left the scope. */
    void whenComplete(Runnable task) {
        if (isComplete) {
            task.run();
        } else {
            waiting.add(task);
        }
    }

    /**
     * Waits until so many peers have an entry, ourselves included.
     *
     * @param done told how many have it: enough, or after ten seconds fewer
     */
    void confirm(Entry entry, int peers, IntConsumer done) {
        confirmations.begin(entry, peers, done);
    }

    /** Completes once an entry of this member is on its disk. */
    CompletableFuture<Void> saved(Entry entry) {
        return memory.saved(entry);
    }

    /** Whether the last handover has left entries that another member should have taken. */
    boolean owesEntries() {
        return handover != null && handover.hasFailed();
    }

    /** Whether the last handover has left entries, if only because no other member was there. */
    boolean keepsEntries() {
        return handover != null && handover.result().getNow(0) > 0;
    }

    /** Begins to hand the entries over unless that is running or has succeeded, and returns the number that no other member has confirmed. */
    CompletableFuture<Integer> handOver(boolean warns) {
        Handover running = handover;
        if (running == null || keepsEntries()) {
            running = new Handover(scope, ports, this::isOffered, warns);
            handover = running;
            running.start(LongStream.of(store.names())
                    .mapToObj(store::find)
                    .filter(Objects::nonNull)
                    .toList());
        }
        return running.result();
    }

    private boolean isOffered(long name) {
        store.expire(ports.scheduler().wallTime());
        return new Precedence(store).isOffered(name);
    }

    /** Ends a handover, because this member belongs to the scope again. */
    void stay() {
        if (handover != null) {
            handover.cancel();
            handover = null;
        }
    }

    /** Stops, and ends the waits for the disk. A write that went on waiting could land in a half-loaded successor of this scope. */
    void leave() {
        stop();
        endLoading();
    }

    void stop() {
        stopped = true;
        if (handover != null) {
            handover.stop();
        }
        renewal.stop();
        retirement.stop();
        receipts.stop();
        writes.stop();
        confirmations.stop();
        waiting.forEach(Runnable::run);
        waiting.clear();
        spread.stop();
        fetcher.stop();
        repair.stop();
        memory.stop();
    }

    CompletableFuture<Verdict<Entry>> write(Function<EntryStore, Statement> said) {
        if (stopped) {
            return CompletableFuture.completedFuture(Verdict.rejected("foreign-scope", "this peer has left " + scope));
        }
        return writes.add(
                () -> {
                    store.expire(ports.scheduler().wallTime());
                    Statement statement = said.apply(store);
                    retirement.makeRoomFor(statement, confirmations::isAwaited);
                    return author.write(statement);
                },
                this::spreadOwn);
    }

    /** Signs again the entries that have lapsed or soon will, and gives refused entries another chance. */
    void renew() {
        unwanted.clear();
        author.revalidate();
        review();
        // A member that never catches up must still keep its entries valid, so only the first minutes are exempt.
        if (isComplete || (loaded.isDone() && repair.isOverdue())) {
            maintain();
        }
    }

    private void maintain() {
        retirement.removeLapsed();
        earlier.setAside(memory);
        // A clock that was ahead may have ended the copy under the current certificate first.
        store.lasting().forEach(renewal::claim);
        renewal.turn();
    }

    private void review() {
        Map<PkiId, Boolean> trusted = new HashMap<>();
        Instant now = ports.scheduler().wallTime();
        store.review(
                entry -> !isMisdated(entry, now)
                        && trusted.computeIfAbsent(
                                entry.writer(),
                                writer -> ports.crypto()
                                        .validate(entry.identity().serialized())
                                        .isAccepted()),
                now);
    }

    /** Whether a clock that was ahead has signed an entry that can be made anew. A write that is dated in the future must await its time. */
    private boolean isMisdated(Entry entry, Instant now) {
        return Version.isAhead(entry.version(), now)
                ? entry.reading() == Reading.RETIRED
                : intake.endsTooLate(entry.end(), now);
    }

    /** Neighbours fetch such an entry, so that it does not hold up the application's writes. */
    private void announce(Entry entry) {
        if (store.isNews(entry.claim())) {
            put(entry);
            spread.isNew(entry.name());
        }
    }

    private void spreadOwn(Entry entry) {
        store.retired().used(entry);
        retirement.writing(entry);
        put(entry);
        spread.written(entry);
    }

    private void put(Entry entry) {
        store.slotOf(entry.claim()).replacedBy(entry.claim()).forEach(old -> unwanted.put(old.name(), true));
        store.put(entry);
        if (handover != null && entry.writer().equals(ports.self().pkiId())) {
            handover.add(entry);
        }
        repair.stir();
    }

    /** A peer has sent entries. */
    void receive(DataEntries message, PkiId from, Runnable done) {
        List<UnverifiedEntry> claims = intake.read(message.getEntriesList(), from);
        for (UnverifiedEntry claim : claims) {
            if (store.find(claim.name()) == null && !store.isNews(claim)) {
                refuse(claim);
                if (store.retired().contains(claim)) {
                    retirement.publishSoon();
                }
            }
        }
        List<Entry> known = claims.stream()
                .map(claim -> store.find(claim.name()))
                .filter(Objects::nonNull)
                .toList();
        List<UnverifiedEntry> unknown = claims.stream()
                .filter(claim -> store.find(claim.name()) == null && store.isNews(claim))
                // Entries that a writer makes too fast we fetch later, if they still count then.
                .filter(claim -> !message.hasRoute() || pace.allows(claim.writer()))
                .toList();
        intake.verify(unknown, message.getIdentitiesList(), from, done, good -> {
            if (stopped) {
                return;
            }
            List<Entry> taken = good.stream().filter(this::take).toList();
            receipts.update();
            Stream.concat(known.stream(), taken.stream()).forEach(entry -> spread.shown(from, entry.name()));
            if (message.hasRoute()) {
                // An entry that came another way before is passed on, too, but not as often as somebody likes to repeat
                // it.
                List<Entry> next = new ArrayList<>(known.subList(0, pace.take(from, known.size())));
                next.addAll(taken);
                spread.passOn(next, message.getRoute());
            } else {
                // The certificates came with the entries, so a writer that is still unknown is not trusted.
                unknown.stream()
                        .filter(claim -> store.find(claim.name()) == null)
                        .forEach(this::refuse);
            }
            fetcher.settled(claims.stream().map(UnverifiedEntry::name).toList());
        });
    }

    private boolean take(Entry entry) {
        Optional<Rejection> full = store.lackOfRoom(entry.claim(), 2);
        if (full.isPresent()) {
            retirement.tidy();
            full = store.lackOfRoom(entry.claim(), 2);
        }
        full.ifPresent(why -> ports.rejections().report(entry.writer(), why));
        if (full.filter(why -> why.reason().equals(EntryStore.WRITER_FULL)).isPresent()) {
            store.makeRoom(entry).ifPresent(gone -> refuse(gone.claim()));
            full = store.lackOfRoom(entry.claim(), 2);
        }
        if (full.isPresent() || !store.isNews(entry.claim())) {
            refuse(entry.claim());
            return false;
        }
        author.seen(entry);
        put(entry);
        earlier.received(entry);
        repair.received(entry);
        renewal.claim(entry);
        if (entry.reading() == Reading.RETIRED) {
            retirement.summaryArrived();
        }
        if (entry.time().plus(FRESH).isAfter(ports.scheduler().wallTime())) {
            spread.isNew(entry.name());
        }
        return true;
    }

    private void refuse(UnverifiedEntry claim) {
        unwanted.put(claim.name(), !store.isNews(claim));
    }

    /** A peer has entries. */
    void receive(DataNames message, PkiId from) {
        for (long name : message.getNamesList()) {
            spread.shown(from, name);
            confirmations.heard(name, from, message.getStored());
        }
        if (handover != null) {
            handover.heard(message, from);
        }
        if (message.getAsking()) {
            receipts.asked(from, message.getNamesList(), message.getLeaving());
        }
        repair.answered(message, from);
        fetcher.heard(from, message.getNamesList());
        if (fetcher.isIdle()) {
            repair.fetched();
        }
    }

    private void ask(PkiId peer, List<Long> names) {
        DataRequest request = DataRequest.newBuilder()
                .setScope(scope.name())
                .addAllNames(names)
                .build();
        ports.peers().send(Extension.newBuilder().setDataRequest(request).build(), peer);
    }

    /** A peer wants entries. */
    void receive(DataRequest message, PkiId from) {
        store.expire(ports.scheduler().wallTime());
        List<List<Entry>> found = message.getNamesList().stream()
                .distinct()
                .map(new Precedence(store)::leadingTo)
                .toList();
        List<DataEntries.Builder> packed = MessagePacker.ofGroups(scope, found);
        packed.stream()
                .limit(answers.take(from, Math.min(packed.size(), MESSAGES_OF_AN_ANSWER)))
                .forEach(answer -> ports.peers()
                        .send(Extension.newBuilder().setDataEntries(answer).build(), from));
    }

    /** Takes a peer's digest of its entries. */
    void receive(DataDigest message, PkiId from) {
        if (!PartDigest.isWellFormed(message)) {
            ports.rejections()
                    .report(
                            from,
                            new Rejection(
                                    "malformed-digest",
                                    "a digest must have 64 hashes, for a bucket that can be divided further"));
        } else if (!digests.allows(from)) {
            GOSSIP_DROPPED.in(ports.meters(), "too-many-digests").increment();
        } else {
            repair.heard(from, !message.getNewcomer(), message.getSearching());
            repair.receive(
                    new PartDigest(
                            message.getPrefix(), message.getLength(), message.getSalt(), message.getHashesList()),
                    message.getNewcomer(),
                    from);
        }
    }
}
