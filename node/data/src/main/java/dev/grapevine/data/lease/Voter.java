package dev.grapevine.data.lease;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.grapevine.base.GoDuration;
import dev.grapevine.base.Printable;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.Shares;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.base.time.Workers;
import dev.grapevine.data.DataPeers;
import dev.grapevine.data.DataPorts;
import dev.grapevine.data.DataStorage;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.extension.DataLease;
import dev.grapevine.proto.extension.LeaseVotes;
import dev.grapevine.proto.extension.VoterRecord;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives its word about each lease to one claim at a time, for a duration by its own clock, and says so only when that is on its disk. After a
 * restart it counts the durations anew, so it also saves that a vote was released or has expired. On the loop only.
 *
 * <p>If a voter misses a lease's release, or restarts while the lease is held, it waits for the lease's full duration
 * before it votes for another holder.
 */
final class Voter {
    /** Leases of one scope, divided in shares among their holders. */
    private static final int MOST = 10_000;

    private static final Duration BETWEEN_SWEEPS = Duration.ofSeconds(1);
    private static final Duration BEFORE_READING_AGAIN = Duration.ofMinutes(1);

    /** How far a token may be beyond all earlier tokens, so that no peer uses up the numbers. */
    private static final long MOST_AHEAD = 1L << 32;

    private final Logger log = LoggerFactory.getLogger(Voter.class);
    private final Scheduler scheduler;
    private final Workers workers;
    private final DataStorage storage;
    private final DataPeers peers;
    private final Map<Name, Word> words = new LinkedHashMap<>();
    private final Map<String, Shares<ByteString>> places = new HashMap<>();

    private final VoteSaver saver;
    private final VoterGroups groups;
    private final Alarm expiry;

    private long nextSweep;
    private long floor;
    private long highest;
    private long generation;
    private boolean isNewDisk;
    private boolean ready;
    private boolean stopped;
    private @Nullable Throwable readFailure;

    private record Name(String scope, String lease) {
        static Name of(DataLease lease) {
            return new Name(lease.getScope(), lease.getName());
        }
    }

    /** @param end on the clock of the loop */
    private record Word(DataLease given, long end) {
        /** Whether what is on the disk about this says the same as about another one of the same claim. */
        boolean isSaved(DataLease other) {
            return given.getDuration() == other.getDuration()
                    && given.getVotersHash() == other.getVotersHash()
                    && given.getHolder().equals(other.getHolder());
        }

        /** The number of a claim is known to its holder and the voters only, and a name stays when a certificate is renewed. */
        boolean isFor(DataLease claim, PkiId from, String name) {
            return given.getClaim() == claim.getClaim()
                    && given.getToken() == claim.getToken()
                    && (given.getHolder().equals(from.bytes())
                            || given.getHolderName().equals(name));
        }
    }

    Voter(DataPorts ports) {
        this.scheduler = ports.scheduler();
        this.workers = ports.workers();
        this.storage = ports.storage();
        this.peers = ports.peers();
        this.nextSweep = scheduler.nanoTime();
        this.expiry = new Alarm(scheduler);
        this.saver = new VoteSaver(ports, this::votes);
        this.groups = new VoterGroups(ports, this, saver);
    }

    /** Reads the words given before. Without them this peer does not vote, since it might give its word a second time. */
    void start() {
        workers.submit(storage::loadVotes, (saved, failure) -> {
            if (stopped) {
                return;
            }
            readFailure = failure;
            if (saved == null) {
                log.error(
                        "Cannot read the saved lease votes, so this node does not vote; retrying in {}",
                        GoDuration.text(BEFORE_READING_AGAIN),
                        failure);
                scheduler.schedule(BEFORE_READING_AGAIN, this::start);
                return;
            }
            floor = saved.getFloor();
            highest = saved.getRecordsList().stream()
                    .mapToLong(VoterRecord::getFloor)
                    .reduce(floor, Math::max);
            saved.getGivenList().forEach(this::give);
            isNewDisk = isNew(saved);
            generation = generationOf(saved);
            groups.load(saved.getRecordsList());
            ready = true;
        });
    }

    /** A restored backup has no IDs of disks. It is a new disk, because its original may still exist. */
    private static boolean isNew(LeaseVotes saved) {
        boolean isRestored = saved.getRecordsList().stream().anyMatch(record -> record.getDisksCount() == 0);
        return isRestored || saved.equals(LeaseVotes.getDefaultInstance());
    }

    private long generationOf(LeaseVotes saved) {
        if (isNew(saved)) {
            return Generations.after(saved.getGeneration(), scheduler);
        }
        if (saved.getGeneration() != Generations.UNKNOWN) {
            return saved.getGeneration();
        }
        return groups.showReplacement(saved.getRecordsList())
                ? Generations.EARLIER_REPLACEMENT
                : Generations.EARLIER_ORIGINAL;
    }

    /** Returns the generation with which this disk enters a list of voters. */
    long generation() {
        return generation;
    }

    /** Whether this disk is from an earlier run, or may have voted. If so, it gives way to a later disk instead of succeeding it. */
    boolean givesWay() {
        return !isNewDisk || groups.all().stream().anyMatch(VoterGroup::hasServed);
    }

    /** Makes no further changes, because a successor with new certificates may own the file. */
    void stop() {
        stopped = true;
        ready = false;
        expiry.cancel();
        groups.all().forEach(VoterGroup::stop);
    }

    /** Returns the lists of voters to which this voter belongs while it runs. */
    List<VoterGroup> groups() {
        return ready ? groups.all() : List.of();
    }

    /** Returns the reasons for which this voter grants no new leases. */
    List<HealthFinding> findings() {
        return readFailure != null
                ? List.of(Problem.NOT_VOTING.of(
                        "lease voter", "cannot read its saved votes: " + Printable.reason(readFailure)))
                : groups().stream().flatMap(group -> group.finding().stream()).toList();
    }

    long highestToken() {
        return highest;
    }

    /** Raises the highest token towards that of another voter, and returns whether it has reached it. */
    boolean approach(long token) {
        highest = Math.max(highest, Math.min(token, highest + MOST_AHEAD));
        return token <= highest;
    }

    /** Returns the time after which all current votes of a scope have expired. */
    Duration longestVote(String scope) {
        long now = scheduler.nanoTime();
        return Duration.ofNanos(words.values().stream()
                .filter(word -> word.given.getScope().equals(scope))
                .mapToLong(word -> word.end - now)
                .reduce(0, Math::max));
    }

    private long endOf(DataLease given) {
        long duration = Math.min(given.getDuration(), Leasing.LONGEST.toMillis());
        return scheduler.nanoTime() + Duration.ofMillis(duration).toNanos();
    }

    private boolean isInForce(Word word) {
        return word.end - scheduler.nanoTime() > 0;
    }

    /** Hears a question about a lease, and answers it now or once it is on disk. */
    void receive(DataLease question, PkiId from, Consumer<DataLease> answer) {
        if (!ready) {
            return;
        }
        if (question.hasRecord()) {
            groups.respond(question, from);
        } else if (question.getDuration() == 0 || question.getToken() == 0) {
            vote(question, from, List.of(), answer);
        } else {
            Optional<VoterGroup> group = groups.of(question);
            if (group.isPresent()) {
                VoterGroup known = group.get();
                known.whenIntroduced(() -> vote(
                        question, from, List.of(known), response -> answer.accept(known.withGenerations(response))));
            } else {
                List<VoterGroup> possible = groups().stream()
                        .filter(each -> each.scope().equals(question.getScope()))
                        .toList();
                vote(question, from, possible, answer);
            }
        }
    }

    private void vote(DataLease question, PkiId from, List<VoterGroup> binding, Consumer<DataLease> answer) {
        // Whatever else it holds would stay in memory and on the disk as long as the lease.
        DataLease wanted = question.toBuilder()
                .clearHolder()
                .clearHolderName()
                .clearVoters()
                .clearRenewal()
                .clearRecovering()
                .clearVotersHash()
                .clearVeto()
                .clearGenerations()
                .setUnknownFields(UnknownFieldSet.getDefaultInstance())
                .build();
        Word word = words.get(Name.of(wanted));
        String name = peers.name(from);
        boolean isTheirs = word != null && word.isFor(wanted, from, name);
        // The sender of a renewal still holds the lease, so no lost vote can be for a later holder.
        List<VoterGroup> inherited = question.getRenewal() ? List.of() : binding;
        long last = inherited.stream()
                .mapToLong(VoterGroup::floor)
                .reduce(word == null ? floor : word.given.getToken(), Math::max);
        if (wanted.getToken() - highest > MOST_AHEAD) {
            return;
        }
        if (wanted.getDuration() == 0) {
            if (word != null && isTheirs && word.given.getDuration() != 0) {
                give(word.given.toBuilder().setDuration(0).build());
                saver.changed();
            }
        } else if (binding.stream().anyMatch(VoterGroup::isRetired)) {
            answer.accept(refusal(wanted, last).build());
        } else if (word != null && !isTheirs && isInForce(word)) {
            answer.accept(refusal(wanted, word.given.getToken())
                    .setHolder(word.given.getHolder())
                    .setVeto(areDifferentLists(word.given.getVotersHash(), votersHash(question)))
                    .build());
        } else if (binding.stream().anyMatch(VoterGroup::lacksVotes)
                || inherited.stream().anyMatch(VoterGroup::isRecovering)) {
            answer.accept(refusal(wanted, last).setRecovering(true).build());
        } else if (!isTheirs && wanted.getToken() <= last) {
            answer.accept(refusal(wanted, last).build());
        } else if (isTheirs || hasRoom(wanted.getScope(), from)) {
            DataLease given = wanted.toBuilder()
                    .setHolder(from.bytes())
                    .setHolderName(name)
                    .setVotersHash(votersHash(question))
                    .build();
            give(given);
            Runnable grant =
                    () -> answer.accept(wanted.toBuilder().setGranted(true).build());
            if (word != null && isTheirs && word.isSaved(given)) {
                saver.whenSaved(Name.of(wanted), grant);
            } else {
                saver.changed(Name.of(wanted), grant);
            }
        }
    }

    private static long votersHash(DataLease request) {
        return request.getVotersCount() == 0
                ? 0
                : Sha256.of(ByteString.copyFromUtf8(String.join("\n", request.getVotersList())))
                        .asReadOnlyByteBuffer()
                        .getLong();
    }

    private static boolean areDifferentLists(long one, long other) {
        return one != 0 && other != 0 && one != other;
    }

    private void give(DataLease given) {
        highest = Math.max(highest, given.getToken());
        Word word = new Word(given, endOf(given));
        watch(word);
        Word before = words.put(Name.of(given), word);
        if (before != null) {
            leave(before.given);
        }
        places(given.getScope()).enter(given.getHolder());
    }

    private void watch(Word word) {
        if (word.given.getDuration() != 0) {
            expiry.setAtLatest(BETWEEN_SWEEPS.plusNanos(word.end - scheduler.nanoTime()), this::expire);
        }
    }

    private void expire() {
        List<Word> expired = words.values().stream()
                .filter(word -> word.given.getDuration() != 0 && !isInForce(word))
                .toList();
        expired.forEach(word -> give(word.given.toBuilder().setDuration(0).build()));
        words.values().forEach(this::watch);
        if (!expired.isEmpty()) {
            saver.changed();
        }
    }

    private Shares<ByteString> places(String scope) {
        return places.computeIfAbsent(scope, any -> new Shares<>(MOST));
    }

    private void leave(DataLease given) {
        places(given.getScope()).leave(given.getHolder());
    }

    private static DataLease.Builder refusal(DataLease wanted, long highest) {
        return wanted.toBuilder().setGranted(false).setToken(highest).setHolder(ByteString.EMPTY);
    }

    /** Whether a peer may have one more lease. Forgets the leases without a holder, if there are many. */
    private boolean hasRoom(String scope, PkiId holder) {
        if (!places(scope).hasRoomFor(holder.bytes()) && scheduler.nanoTime() - nextSweep >= 0) {
            nextSweep = scheduler.nanoTime() + BETWEEN_SWEEPS.toNanos();
            words.values().removeIf(this::isForgotten);
        }
        return places(scope).hasRoomFor(holder.bytes());
    }

    /** Of the leases without a holder only the largest token has to be kept. */
    private boolean isForgotten(Word word) {
        if (isInForce(word)) {
            return false;
        }
        floor = Math.max(floor, word.given.getToken());
        leave(word.given);
        return true;
    }

    private LeaseVotes votes() {
        return LeaseVotes.newBuilder()
                .setFloor(floor)
                .setGeneration(generation)
                .addAllGiven(words.values().stream().map(Word::given).toList())
                .addAllRecords(groups.all().stream().map(VoterGroup::toRecord).toList())
                .build();
    }
}
