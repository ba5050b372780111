package dev.grapevine.privdata;

import dev.grapevine.comm.RemotePeer;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.discovery.PeerSelection;
import dev.grapevine.privdata.ChannelMembers.Member;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Rejection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.gossip.PrivatePayload;

/**
 * Gives the private data of a transaction to other members before its endorsement leaves this peer: were it here alone, it could be lost. On the loop
 * only.
 */
public final class Distribution {
    /** As long as Go peers wait for an acknowledgement. */
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private final PrivateDataContext context;
    private final ChannelMembers members;

    Distribution(PrivateDataContext context, ChannelMembers members) {
        this.context = context;
        this.members = members;
    }

    /**
     * The writes of a transaction to one collection.
     *
     * @param entitled the policy of the peers that may have the set
     * @param required how many other peers, whichever, must acknowledge the set
     * @param maximum how many peers are sent the set
     */
    public record PrivateWrites(PrivatePayload set, Policy entitled, int required, int maximum) {
        /** Without the set. */
        @Override
        public String toString() {
            return "private writes to " + set.getCollectionName() + " of " + set.getNamespace();
        }
    }

    /**
     * Sends each set to as many members as its collection demands.
     *
     * @param done told when all sets have enough copies, or why one has not
     */
    public void distribute(List<PrivateWrites> sets, Consumer<Optional<Rejection>> done) {
        distribute(sets, 0, done);
    }

    private void distribute(List<PrivateWrites> sets, int next, Consumer<Optional<Rejection>> done) {
        if (next == sets.size()) {
            done.accept(Optional.empty());
            return;
        }
        distribute(sets.get(next), fault -> {
            if (fault.isPresent()) {
                done.accept(fault);
            } else {
                distribute(sets, next + 1, done);
            }
        });
    }

    private void distribute(PrivateWrites writes, Consumer<Optional<Rejection>> done) {
        if (writes.maximum() == 0) {
            done.accept(Optional.empty());
            return;
        }
        List<Member> all = members.all();
        context.workers()
                .submit(
                        () -> all.stream()
                                .filter(member -> context.satisfies(member.identity(), writes.entitled()))
                                .toList(),
                        (entitled, failure) -> send(writes, entitled == null ? List.of() : entitled, done));
    }

    private void send(PrivateWrites writes, List<Member> entitled, Consumer<Optional<Rejection>> done) {
        if (entitled.size() < writes.required()) {
            done.accept(missing(writes, entitled.size()));
            return;
        }
        List<RemotePeer> receivers = choose(entitled, writes.maximum());
        if (receivers.isEmpty()) {
            done.accept(Optional.empty());
            return;
        }
        long start = context.scheduler().nanoTime();
        members.push(context.message(writes.set()), receivers, PATIENCE, copies -> {
            context.scheduler().attempt(() -> context.observe("gossip_privdata_send_duration", start));
            done.accept(copies < writes.required() ? missing(writes, copies) : Optional.empty());
        });
    }

    private static Optional<Rejection> missing(PrivateWrites writes, int copies) {
        return Optional.of(new Rejection(
                "too-few-copies",
                "collection " + writes.set().getCollectionName() + " requires " + writes.required()
                        + " other peers to have the data, and " + copies + " can be given it"));
    }

    /** One of each organisation first, so that the data survives the loss of any of them. */
    private List<RemotePeer> choose(List<Member> entitled, int maximum) {
        Set<Optional<MspId>> organisations = new HashSet<>();
        List<RemotePeer> first = new ArrayList<>();
        List<RemotePeer> others = new ArrayList<>();
        for (Member member : PeerSelection.shuffle(entitled, context.scheduler().random())) {
            boolean isFirst = organisations.add(context.crypto().organisationOf(member.identity()));
            (isFirst ? first : others).add(member.peer());
        }
        first.addAll(others);
        return first.subList(0, Math.min(maximum, first.size()));
    }
}
