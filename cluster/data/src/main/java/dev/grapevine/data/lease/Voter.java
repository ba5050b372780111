package dev.grapevine.data.lease;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.grapevine.data.DataPeers;
import dev.grapevine.data.DataPorts;
import dev.grapevine.data.DataStorage;
import dev.grapevine.proto.GoDuration;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Shares;
import dev.grapevine.proto.extension.DataLease;
import dev.grapevine.proto.extension.LeaseVotes;
import dev.grapevine.proto.time.Scheduler;
import dev.grapevine.proto.time.Workers;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives its word about each lease to one claim at a time, for a duration by its own clock, and says so only when that is on its disk. After a
 * restart it counts the durations anew. On the loop only.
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

    /** Answers that wait for the disk: of each lease the last. */
    private final Map<Name, Runnable> unsaved = new LinkedHashMap<>();

    private long nextSweep;
    private long floor;
    private long highest;
    private boolean ready;
    private boolean saving;

    /** Whether all words are on disk. */
    private boolean kept = true;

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
    }

    /** Reads the words given before. Without them this peer does not vote, since it might give its word a second time. */
    void start() {
        workers.submit(storage::loadVotes, (saved, failure) -> {
            if (saved == null) {
                log.error(
                        "Cannot read the saved lease votes, so this node does not vote; retrying in {}",
                        GoDuration.text(BEFORE_READING_AGAIN),
                        failure);
                scheduler.schedule(BEFORE_READING_AGAIN, this::start);
                return;
            }
            floor = saved.getFloor();
            highest = floor;
            saved.getGivenList().forEach(this::give);
            ready = true;
        });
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
        // Whatever else it holds would stay in memory and on the disk as long as the lease.
        DataLease wanted = question.toBuilder()
                .clearHolder()
                .clearHolderName()
                .setUnknownFields(UnknownFieldSet.getDefaultInstance())
                .build();
        Word word = words.get(Name.of(wanted));
        String name = peers.name(from);
        boolean isTheirs = word != null && word.isFor(wanted, from, name);
        long last = word == null ? floor : word.given.getToken();
        if (!ready || wanted.getToken() - highest > MOST_AHEAD) {
            return;
        }
        if (wanted.getDuration() == 0) {
            if (word != null && isTheirs) {
                give(word.given.toBuilder().setDuration(0).build());
            }
        } else if (word != null && !isTheirs && isInForce(word)) {
            answer.accept(
                    refusal(wanted, last).setHolder(word.given.getHolder()).build());
        } else if (!isTheirs && wanted.getToken() <= last) {
            answer.accept(refusal(wanted, last).build());
        } else if (isTheirs || hasRoom(wanted.getScope(), from)) {
            DataLease given = wanted.toBuilder()
                    .setHolder(from.bytes())
                    .setHolderName(name)
                    .build();
            kept &= word != null && isTheirs && word.isSaved(given);
            give(given);
            unsaved.put(
                    Name.of(wanted),
                    () -> answer.accept(wanted.toBuilder().setGranted(true).build()));
            save();
        }
    }

    private void give(DataLease given) {
        highest = Math.max(highest, given.getToken());
        Word before = words.put(Name.of(given), new Word(given, endOf(given)));
        if (before != null) {
            leave(before.given);
        }
        places(given.getScope()).enter(given.getHolder());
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

    /** Gives the answers that wait, when the words are on disk. */
    private void save() {
        if (saving) {
            return;
        }
        List<Runnable> answers = List.copyOf(unsaved.values());
        unsaved.clear();
        if (kept) {
            answers.forEach(Runnable::run);
            return;
        }
        saving = true;
        LeaseVotes votes = LeaseVotes.newBuilder()
                .setFloor(floor)
                .addAllGiven(words.values().stream().map(Word::given).toList())
                .build();
        workers.submit(
                () -> {
                    storage.saveVotes(votes);
                    return true;
                },
                (saved, failure) -> {
                    saving = false;
                    if (failure == null) {
                        kept = unsaved.isEmpty();
                        answers.forEach(Runnable::run);
                    } else {
                        log.warn("Cannot save a lease vote, so this node does not vote", failure);
                    }
                    if (!unsaved.isEmpty()) {
                        save();
                    }
                });
    }
}
