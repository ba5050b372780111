package dev.grapevine.replication.agreement;

import dev.grapevine.proto.MspId;
import dev.grapevine.proto.admin.OrganisationAgreement;
import dev.grapevine.proto.admin.OrganisationAgreement.Result;
import dev.grapevine.replication.agreement.PeerComparison.Match;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Holds the results of the comparisons with one organisation, and the time of the next one. Times are readings of the monotonic clock. */
final class OrganisationRecord {
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(10);
    private static final int PAUSE_GROWTH = 3;

    private final MspId id;
    private Duration pause = FIRST_PAUSE;
    private long due;
    private long nextAlarm;
    private int comparing;
    private long comparisons;
    private @Nullable Match byHash;
    private @Nullable Match byCodes;

    OrganisationRecord(MspId id, long now) {
        this.id = id;
        this.due = now;
        this.nextAlarm = now;
    }

    MspId id() {
        return id;
    }

    long comparisons() {
        return comparisons;
    }

    boolean isDue(long now) {
        return now - due >= 0;
    }

    /** @param limit the time after which another peer gets its turn, even if this comparison has not ended */
    void begin(long now, Duration limit) {
        comparing++;
        due = now + limit.toNanos();
    }

    /** The pauses grow, so that a peer which is catching up after its start soon reports newer blocks. */
    void end(long now, Duration longestPause) {
        comparing--;
        comparisons++;
        due = now + Math.min(pause.toNanos(), longestPause.toNanos());
        if (pause.compareTo(longestPause) < 0) {
            pause = pause.multipliedBy(PAUSE_GROWTH);
        }
    }

    /** Makes the next comparison due, and the pauses after it short. */
    void hurry(long now) {
        if (comparing == 0) {
            due = now;
        }
        pause = FIRST_PAUSE;
    }

    /** Whether this organisation's disagreement may hurry the others. The limit bounds the traffic that a lying peer can cause. */
    boolean raiseAlarm(long now, Duration limit) {
        boolean allowed = now - nextAlarm >= 0;
        if (allowed) {
            nextAlarm = now + limit.toNanos();
        }
        return allowed;
    }

    /** Records a match. Returns false if it is older than an earlier one, which means that its peer lags. */
    boolean add(Match match) {
        boolean current =
                newest().filter(known -> known.block() > match.block()).isEmpty();
        if (match.provesChain() && (byHash == null || byHash.block() <= match.block())) {
            byHash = match;
        } else if (!match.provesChain() && current) {
            byCodes = match;
        }
        return current;
    }

    void forgetMatches() {
        byHash = null;
        byCodes = null;
    }

    Optional<Match> newest() {
        return Optional.ofNullable(
                byCodes != null && (byHash == null || byCodes.block() > byHash.block()) ? byCodes : byHash);
    }

    /** @param disagreement that of one of its peers, which outweighs any match */
    OrganisationAgreement report(Optional<Disagreement> disagreement) {
        OrganisationAgreement.Builder report =
                OrganisationAgreement.newBuilder().setMspId(id.name());
        if (disagreement.isPresent()) {
            return report.setResult(Result.DIFFERENT)
                    .setBlock(disagreement.get().block())
                    .setPeer(disagreement.get().witness().endpoint())
                    .setDescription("differs " + disagreement.get().description())
                    .build();
        }
        return newest().map(match -> report.setResult(match.provesChain() ? Result.SAME_COMMIT_HASH : Result.SAME_CODES)
                        .setBlock(match.block())
                        .setPeer(match.witness().endpoint())
                        .setDescription(describe(match)))
                .orElseGet(() -> report.setDescription(
                        comparisons + comparing == 0
                                ? "is not compared yet: no other peer of it with a common block is known"
                                : "is not compared yet: its peers have sent no validated block"))
                .build();
    }

    private String describe(Match match) {
        if (match.provesChain()) {
            return "agrees up to block " + match.block() + ": the commit hashes are equal";
        }
        String why = match.divergence() > 0
                ? "the commit hashes cannot be compared from block " + match.divergence() + " on"
                : "at least one of the peers has no commit hash for it";
        return "agrees on the validation codes of block " + match.block()
                + ", which proves nothing about other blocks: " + why
                + (byHash == null ? "" : "; the commit hashes are equal up to block " + byHash.block());
    }
}
