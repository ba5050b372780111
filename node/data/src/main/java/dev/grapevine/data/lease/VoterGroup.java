package dev.grapevine.data.lease;

import dev.grapevine.base.GoDuration;
import dev.grapevine.base.Printable;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Backoff;
import dev.grapevine.data.DataPorts;
import dev.grapevine.data.Scope;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.extension.DataLease;
import dev.grapevine.proto.extension.Extension;
import dev.grapevine.proto.extension.VoterRecord;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This voter's place in one list of voters. The voters exchange the IDs of their disks, so a voter with an empty disk
 * learns whether it is new or has lost its votes. In the second case it adopts the others' largest token, and votes for
 * no new holder until their votes have expired. They also exchange the {@link Generations} of their disks, so a replaced
 * disk that returns is retired. It runs on the event loop.
 *
 * <p>A replaced voter waits two seconds before it asks the other voters. By then, every request that the lost disk could have granted has timed
 * out.
 */
final class VoterGroup {
    private static final long UNKNOWN = 0;
    static final long REPLACED = -1;

    /** How long a new voter waits for the rest once a majority has responded. */
    private static final Duration GRACE = Duration.ofMillis(300);

    /** After this time, no request can succeed any more with a vote from the lost disk, even if its sender ignores generations. */
    private static final Duration IN_FLIGHT = Lease.PATIENCE.multipliedBy(2);

    private static final Backoff POLLS = Backoff.doubling(GRACE, Duration.ofDays(1));

    /** Skips the tokens that only lost disks may have seen. */
    private static final long TOKEN_GAP = 1_000_000;

    private static final int MOST_DEFERRED = 1_000;

    private final Logger log = LoggerFactory.getLogger(VoterGroup.class);
    private final DataPorts ports;
    private final Voter voter;
    private final VoteSaver saver;
    private final VoterRecord.Builder record;
    private final int self;
    private final long nonce;
    private final long begun;
    private final Alarm polls;
    private final Alarm grace;
    private final Alarm recovery;

    /** The responses of the other voters' latest disks, by the voter's index. */
    private final Map<Integer, VoterRecord> responses = new TreeMap<>();

    private final List<Runnable> deferred = new ArrayList<>();
    private int doublings;
    private long waitEnd;

    VoterGroup(DataPorts ports, Voter voter, VoteSaver saver, VoterRecord saved) {
        this.ports = ports;
        this.voter = voter;
        this.saver = saver;
        this.record = saved.toBuilder();
        this.self = indexOf(ports.self().pkiId());
        this.nonce = ports.scheduler().random().nextLong();
        this.begun = ports.scheduler().nanoTime();
        this.polls = new Alarm(ports.scheduler());
        this.grace = new Alarm(ports.scheduler());
        this.recovery = new Alarm(ports.scheduler());
        this.waitEnd = begun + Duration.ofMillis(saved.getWait()).toNanos();
        if (saved.getDisksCount() == 0) {
            record.clearGenerations().clearSuccessor();
        }
        while (record.getDisksCount() < record.getVotersCount()) {
            record.addDisks(record.getDisksCount() == self ? (nonce >>> 1) | 1 : UNKNOWN);
        }
        while (record.getGenerationsCount() < record.getVotersCount()) {
            record.addGenerations(record.getGenerationsCount() == self ? voter.generation() : Generations.UNKNOWN);
        }
    }

    void start() {
        if (isRetired()) {
            return;
        }
        grace.set(GRACE, this::introduce);
        if (record.getRecovered() && waitLeft() > 0) {
            awaitExpiry();
        }
        poll();
    }

    void stop() {
        polls.cancel();
        grace.cancel();
        recovery.cancel();
    }

    int indexOf(PkiId peer) {
        return record.getVotersList().indexOf(ports.peers().name(peer));
    }

    String scope() {
        return record.getScope();
    }

    long floor() {
        return record.getFloor();
    }

    VoterRecord toRecord() {
        return record.setWait(waitLeft()).build();
    }

    private long waitLeft() {
        return Math.max(
                0, Duration.ofNanos(waitEnd - ports.scheduler().nanoTime()).toMillis());
    }

    /** Whether this disk is a replacement that too few other voters have recorded. It grants nothing, not even a renewal. */
    boolean lacksVotes() {
        return record.getDisks(self) == REPLACED && !record.getRecovered();
    }

    boolean isRecovering() {
        return lacksVotes() || waitLeft() > 0;
    }

    boolean isRetired() {
        return record.getSuccessor() != Generations.UNKNOWN;
    }

    boolean hasServed() {
        return isRetired() || (record.getIntroduced() && !lacksVotes());
    }

    Optional<HealthFinding> finding() {
        if (isRetired()) {
            return Optional.of(Problem.VOTER_REPLACED.of(
                    "lease voter", "has been replaced by another host of its name among " + Printable.of(names())));
        }
        String awaited = lacksVotes()
                ? "for the other voters among " + Printable.of(names())
                : Duration.ofMillis(waitLeft()).toSeconds() + " s for them to expire";
        return isRecovering()
                ? Optional.of(Problem.NOT_VOTING.of("lease voter", "has lost its votes, and waits " + awaited))
                : Optional.empty();
    }

    /** Adds the known generations to a message. */
    DataLease withGenerations(DataLease message) {
        return message.toBuilder()
                .clearGenerations()
                .addAllGenerations(record.getGenerationsList())
                .build();
    }

    /** Runs a task once this voter knows whether it has lost a disk. */
    void whenIntroduced(Runnable task) {
        if (!record.getIntroduced() || lacksVotes()) {
            pollSoon();
        }
        if (record.getIntroduced()) {
            task.run();
        } else if (deferred.size() < MOST_DEFERRED) {
            long received = ports.scheduler().nanoTime();
            deferred.add(() -> {
                if (ports.scheduler().nanoTime() - received < Lease.PATIENCE.toNanos()) {
                    task.run();
                }
            });
        }
    }

    /** Resets the backoff, because a voter may have restarted or become reachable. */
    void pollSoon() {
        if (doublings > 0 && !isRetired()) {
            doublings = 0;
            polls.set(GRACE, this::poll);
        }
    }

    private void poll() {
        doublings++;
        polls.set(POLLS.after(doublings + 1), this::poll);
        DataLease request = DataLease.newBuilder()
                .setScope(scope())
                .setName("voters")
                .setClaim(nonce)
                .setDuration(Lease.PATIENCE.toMillis())
                .setRound(ports.scheduler().nanoTime() - begun < IN_FLIGHT.toNanos() ? 0 : 1)
                .build();
        record.getVotersList().stream()
                .flatMap(name -> ports.peers().allNamed(new Scope(scope()), name).stream())
                .filter(peer -> indexOf(peer) != self)
                .forEach(peer -> send(request, peer));
    }

    private void send(DataLease message, PkiId peer) {
        DataLease.Builder report = withGenerations(message).toBuilder()
                .setRecord(toRecord().toBuilder()
                        .setFloor(voter.highestToken())
                        .setWait(Math.max(waitLeft(), voter.longestVote(scope()).toMillis())));
        saver.whenSaved(
                List.of(nonce, peer, message.hasGranted()),
                () -> ports.peers()
                        .send(Extension.newBuilder().setDataLease(report).build(), peer));
    }

    /** Responds to another voter's poll. */
    void respond(DataLease request, PkiId from) {
        merge(request);
        if (!isRetired()) {
            send(request.toBuilder().setGranted(false).build(), from);
        }
    }

    private void merge(DataLease message) {
        VoterRecord before = record.build();
        if (!isRetired() && message.getGenerationsCount() == record.getVotersCount()) {
            mergeGenerations(message.getGenerationsList());
        }
        if (!isRetired()) {
            mergeDisks(message.getRecord());
        }
        if (!before.equals(record.build())) {
            saver.changed();
        }
    }

    private void mergeGenerations(List<Long> heard) {
        for (int index = 0; index < heard.size(); index++) {
            long later = Generations.later(record.getGenerations(index), heard.get(index));
            if (later == record.getGenerations(index)) {
                continue;
            }
            if (index != self) {
                record.setGenerations(index, later);
                responses.remove(index);
            } else if (voter.givesWay()) {
                retire(later);
            } else {
                record.setGenerations(self, Generations.after(later, ports.scheduler()));
                responses.clear();
                pollSoon();
            }
        }
    }

    private void retire(long successor) {
        log.warn("Lease voter has been replaced by another host, and no longer votes: {}", names());
        record.setSuccessor(successor).setIntroduced(true);
        stop();
        deferred.forEach(Runnable::run);
        deferred.clear();
    }

    private void mergeDisks(VoterRecord other) {
        boolean lacked = lacksVotes();
        for (int index = 0; index < Math.min(record.getDisksCount(), other.getDisksCount()); index++) {
            long known = record.getDisks(index);
            if (other.getDisks(index) != UNKNOWN && other.getDisks(index) != known) {
                record.setDisks(index, known == UNKNOWN ? other.getDisks(index) : REPLACED);
            }
        }
        if (lacksVotes() && !lacked) {
            log.warn("Lease votes are lost; this node recovers them from the other voters: {}", names());
            responses.clear();
            introduce();
        }
    }

    /** Takes a response, and ignores it unless it belongs to this group's poll. */
    void receive(DataLease response, PkiId from) {
        if (response.getClaim() != nonce || indexOf(from) < 0 || indexOf(from) == self) {
            return;
        }
        VoterRecord other = response.getRecord();
        merge(response);
        boolean isNeeded = lacksVotes() ? response.getRound() > 0 : !record.getIntroduced();
        if (isNeeded
                && !isRetired()
                && isBetweenLatestDisks(response, indexOf(from))
                && voter.approach(other.getFloor())) {
            record.setFloor(Math.max(floor(), other.getFloor()));
            responses.put(indexOf(from), other);
            if (lacksVotes()) {
                recover();
            } else {
                introduce();
            }
        }
    }

    /** Whether a response has recorded this disk, and comes from a disk without a known successor. */
    private boolean isBetweenLatestDisks(DataLease response, int sender) {
        return response.getGenerationsCount() == record.getVotersCount()
                && response.getGenerations(sender) >= record.getGenerations(sender)
                && response.getGenerations(self) == record.getGenerations(self);
    }

    private boolean haveAllResponded() {
        return responses.size() == record.getVotersCount() - 1;
    }

    private void introduce() {
        boolean hasMajority = 2 * (responses.size() + 1) > record.getVotersCount();
        if (!record.getIntroduced() && (lacksVotes() || haveAllResponded() || (hasMajority && !grace.isSet()))) {
            record.setIntroduced(true);
            deferred.forEach(Runnable::run);
            deferred.clear();
            saver.changed();
        }
    }

    /**
     * Needs a majority of witnesses, because two replacements could each find one half of the list. In a list of two, the
     * other voter has seen every lease, so a longer wait would add nothing.
     */
    private void recover() {
        long intact = responses.entrySet().stream()
                .filter(each -> record.getDisks(each.getKey()) != REPLACED
                        || each.getValue().getRecovered())
                .count();
        long wait = Leasing.LONGEST.toMillis();
        if (2 * intact > record.getVotersCount() || intact == record.getVotersCount() - 1) {
            wait = Math.min(
                    wait,
                    responses.values().stream().mapToLong(VoterRecord::getWait).reduce(0, Math::max));
        } else if (haveAllResponded()) {
            record.setFloor(floor() + TOKEN_GAP);
            voter.approach(floor());
        } else {
            return;
        }
        log.info("Lease voter waits for earlier votes to expire: time={}", GoDuration.text(Duration.ofMillis(wait)));
        waitEnd = ports.scheduler().nanoTime() + Duration.ofMillis(wait).toNanos();
        record.setRecovered(true);
        saver.changed();
        awaitExpiry();
    }

    private void awaitExpiry() {
        recovery.set(
                Duration.ofMillis(waitLeft() + 1),
                () -> saver.changed(this, () -> log.info("Lease voter has recovered: {}", names())));
    }

    private String names() {
        return String.join(", ", record.getVotersList());
    }
}
