package dev.grapevine.replication.privdata;

import dev.grapevine.comm.RemotePeer;
import dev.grapevine.discovery.PeerSelection;
import dev.grapevine.gossipservice.privdata.ChannelMembers;
import dev.grapevine.gossipservice.privdata.ChannelMembers.Member;
import dev.grapevine.gossipservice.privdata.Pushes;
import dev.grapevine.ledger.privatedata.Kept;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.proto.PkiId;
import java.time.Duration;
import java.util.List;

/**
 * Passes on sets that expire soon. A Go peer never asks for such a set, so if the endorser has pushed the only copy to us, no Go peer would
 * ever have it.
 *
 * <p>That concerns a {@code blockToLive} of up to 100. The set goes to the eligible Go peers before the push is
 * acknowledged.
 */
final class Relay {

    private static final int MAX_COPIES = 16;
    /** The endorser waits meanwhile, for three seconds at most. */
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private final PrivateDataContext context;
    private final ChannelMembers members;

    Relay(PrivateDataContext context, ChannelMembers members) {
        this.context = context;
        this.members = members;
    }

    /**
     * Passes a set on if need be.
     *
     * @param endorser the peer that has pushed the set
     * @param done run when the receivers have acknowledged, or the time is over
     */
    void pass(PrivateWriteSet set, Kept kept, PkiId endorser, Runnable done) {
        if (!Pushes.expiresSoon(kept.blocksToLive()) || !kept.fresh()) {
            done.run();
            return;
        }
        List<Member> others = members.all().stream()
                .filter(member -> !endorser.equals(member.peer().pkiId()))
                .toList();
        context.workers()
                .submit(
                        true,
                        () -> others.stream()
                                .filter(member -> context.satisfies(member.identity(), kept.members()))
                                .filter(member -> isNamedByEndorser(set, member))
                                .toList(),
                        (entitled, fault) -> send(set, kept, entitled == null ? List.of() : entitled, done));
    }

    /** Our state may be behind the endorser's, so a peer that the endorser's definition lacks gets nothing. That definition can only exclude. */
    private boolean isNamedByEndorser(PrivateWriteSet set, Member member) {
        return set.definition().isEmpty() || context.satisfies(member.identity(), set.members());
    }

    private void send(PrivateWriteSet set, Kept kept, List<Member> entitled, Runnable done) {
        // The endorser has chosen among these and us. Where it may choose as many as there are, all have it.
        List<Member> without = entitled.size() < kept.copies()
                ? List.of()
                : entitled.stream().filter(member -> !member.extended()).toList();
        List<RemotePeer> receivers = PeerSelection.pick(
                        without, MAX_COPIES, context.scheduler().random())
                .stream()
                .map(Member::peer)
                .toList();
        if (receivers.isEmpty()) {
            done.run();
            return;
        }
        members.push(context.message(set), receivers, PATIENCE, copies -> done.run());
    }
}
