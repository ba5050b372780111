package dev.grapevine.replication.privdata;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.gossipservice.privdata.ChannelMembers.Member;
import dev.grapevine.ledger.privatedata.MissingSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;

/**
 * Chooses whom to ask for sets, among the peers of one moment. Peers that have not been asked for a set come first; among those a member that
 * endorsed the transaction, then the other members, then former members, and last an endorser from outside the collection.
 */
final class PeerChoice {
    private enum Standing {
        MEMBER,
        FORMER_MEMBER,
        OUTSIDER
    }

    private record Candidate(Member member, Standing standing) {}

    /** @param entitled whether other peers would give us the sets */
    private record Audience(boolean entitled, List<Candidate> candidates) {}

    private final List<Member> peers;
    private final ByteString self;
    private final Entitlements entitlements;
    private final List<ByteString> identities;
    private final Map<List<SignaturePolicyEnvelope>, Optional<Audience>> audiences = new HashMap<>();
    private final Map<ByteString, ByteString> hashes = new HashMap<>();

    /** @param peers in a random order, which decides among equals */
    PeerChoice(List<Member> peers, ByteString self, Entitlements entitlements) {
        this.peers = peers;
        this.self = self;
        this.entitlements = entitlements;
        this.identities = Stream.concat(Stream.of(self), peers.stream().map(Member::identity))
                .toList();
    }

    /**
     * The best of the free peers for a set. Marks the set as exhausted if no peer is left to ask, free or not.
     *
     * @param free whether a peer can be asked for the set now
     */
    Optional<RemotePeer> choose(Want want, Predicate<RemotePeer> free) {
        Audience audience =
                audiences.computeIfAbsent(want.set.members(), this::audience).orElse(null);
        if (audience == null) {
            return Optional.empty();
        }
        want.unobtainable = !audience.entitled();
        want.exhausted = true;
        Candidate best = null;
        for (Candidate candidate : audience.candidates()) {
            RemotePeer peer = candidate.member().peer();
            if (audience.entitled() && mayHave(candidate, want.set) && want.mayAsk(peer)) {
                want.exhausted = false;
                best = free.test(peer) && (best == null || rank(want).compare(candidate, best) < 0) ? candidate : best;
            }
        }
        return best == null ? Optional.empty() : Optional.of(best.member().peer());
    }

    private Comparator<Candidate> rank(Want want) {
        return Comparator.<Candidate, Boolean>comparing(
                        candidate -> want.replies.containsKey(candidate.member().peer()))
                .thenComparing(Candidate::standing)
                .thenComparing(candidate -> !hasEndorsed(candidate, want.set));
    }

    /** An endorser from outside the collection keeps the set only until it commits the block. */
    private boolean mayHave(Candidate candidate, MissingSet set) {
        long height = candidate.member().height();
        return candidate.standing() == Standing.OUTSIDER
                ? Long.compareUnsigned(height, set.id().block()) <= 0 && hasEndorsed(candidate, set)
                : !set.isGoneAt(height);
    }

    private boolean hasEndorsed(Candidate candidate, MissingSet set) {
        return !set.endorsers().isEmpty()
                && set.endorsers()
                        .contains(hashes.computeIfAbsent(candidate.member().identity(), Sha256::of));
    }

    private Optional<Audience> audience(List<SignaturePolicyEnvelope> policies) {
        List<Predicate<ByteString>> members = policies.stream()
                .flatMap(policy -> entitlements.of(policy, identities).stream())
                .toList();
        if (members.size() < policies.size()) {
            return Optional.empty();
        }
        return Optional.of(new Audience(
                standing(self, members) != Standing.OUTSIDER,
                peers.stream()
                        .map(peer -> new Candidate(peer, standing(peer.identity(), members)))
                        .toList()));
    }

    private static Standing standing(ByteString identity, List<Predicate<ByteString>> members) {
        if (members.stream().noneMatch(policy -> policy.test(identity))) {
            return Standing.OUTSIDER;
        }
        return members.get(0).test(identity) ? Standing.MEMBER : Standing.FORMER_MEMBER;
    }
}
