package dev.grapevine.replication.privdata;

import static dev.grapevine.proto.metrics.PrivateDataMetrics.GOSSIP_PRIVDATA_SEND_DURATION;

import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.gossipservice.privdata.ChannelMembers;
import dev.grapevine.gossipservice.privdata.ChannelMembers.Member;
import dev.grapevine.gossipservice.privdata.Copies;
import dev.grapevine.gossipservice.privdata.Pushes;
import dev.grapevine.ledger.privatedata.Kept;
import dev.grapevine.ledger.privatedata.PrivateLedger;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.peer.StaticCollectionConfig;

/**
 * Gives the private data of a transaction to other members before its endorsement leaves this peer: were it here alone, it could be lost. On the loop
 * only.
 */
final class Distribution {

    private final PrivateDataContext context;
    private final PrivateLedger ledger;
    private final ChannelMembers members;
    private final Pushes pushing;

    Distribution(PrivateDataContext context, SettingValues config, PrivateLedger ledger, ChannelMembers members) {
        this.context = context;
        this.ledger = ledger;
        this.members = members;
        this.pushing = new Pushes(context.scheduler(), members, config);
    }

    /** A write set with the members that are in reach. */
    private record Push(PrivateWriteSet set, StaticCollectionConfig collection, List<Member> entitled) {

        /** Why so many copies are not enough; empty if they are. */
        Optional<Rejection> shortfall(Copies copies) {
            int required = collection.getRequiredPeerCount();
            String failure = copies.failure().isEmpty() ? "" : " (" + copies.failure() + ")";
            return copies.count() >= required
                    ? Optional.empty()
                    : Optional.of(new Rejection(
                            "too-few-copies",
                            "collection " + collection.getName() + " requires " + required
                                    + " other peers to store the data, but only " + copies.count() + " can" + failure));
        }
    }

    /**
     * Pushes the write sets and then stores them here, so that an endorsement which fails for want of copies leaves nothing on this peer.
     *
     * @param done told when the required copies exist, or why they cannot be made
     */
    void distribute(List<PrivateWriteSet> sets, Consumer<Optional<Rejection>> done) {
        push(sets, fault -> fault.ifPresentOrElse(why -> done.accept(fault), () -> forAll(sets, this::keep, done)));
    }

    private void keep(PrivateWriteSet set, Consumer<Optional<Rejection>> done) {
        context.<Verdict<Kept>>call(answer -> ledger.keepEndorsed(set, answer), (verdict, failure) -> {
            if (verdict == null) {
                done.accept(
                        Optional.of(new Rejection("private-data-not-stored", "it could not be stored: " + failure)));
            } else {
                done.accept(verdict.isAccepted() ? Optional.empty() : Optional.of(verdict.rejection()));
            }
        });
    }

    /** Sends all write sets at once. Nothing is sent if one of the collections has too few members in reach. */
    private void push(List<PrivateWriteSet> sets, Consumer<Optional<Rejection>> done) {
        List<Member> all = members.all();
        context.workers().submit(() -> plan(sets, all), (pushes, failure) -> {
            if (pushes == null) {
                done.accept(Optional.of(new Rejection(
                        "members-unknown", "the members of its collections cannot be determined: " + failure)));
            } else {
                pushes.stream()
                        .flatMap(push ->
                                push.shortfall(new Copies(push.entitled().size(), "")).stream())
                        .findFirst()
                        .ifPresentOrElse(why -> done.accept(Optional.of(why)), () -> forAll(pushes, this::send, done));
            }
        });
    }

    /** Checks signatures, so it runs on a worker. */
    private List<Push> plan(List<PrivateWriteSet> sets, List<Member> all) {
        List<Push> pushes = new ArrayList<>();
        for (PrivateWriteSet set : sets) {
            StaticCollectionConfig collection = set.definition()
                    .orElseThrow(
                            () -> new IllegalArgumentException("collection " + set.collection() + " is not defined"));
            if (collection.getMaximumPeerCount() > 0) {
                Policy policy = set.members();
                pushes.add(new Push(
                        set,
                        collection,
                        all.stream()
                                .filter(member -> context.satisfies(member.identity(), policy))
                                .toList()));
            }
        }
        return pushes;
    }

    private void send(Push push, Consumer<Optional<Rejection>> done) {
        List<RemotePeer> receivers = rank(shuffle(push));
        if (receivers.isEmpty()) {
            done.accept(Optional.empty());
            return;
        }
        long start = context.scheduler().nanoTime();
        pushing.push(context.message(push.set()), receivers, push.collection(), copies -> {
            context.scheduler().attempt(() -> context.observe(GOSSIP_PRIVDATA_SEND_DURATION, start));
            done.accept(push.shortfall(copies));
        });
    }

    /** Starts a step for all items at once, and reports the failure of the first item that has one when all have ended. */
    private static <T> void forAll(
            List<T> items, BiConsumer<T, Consumer<Optional<Rejection>>> step, Consumer<Optional<Rejection>> done) {
        if (items.isEmpty()) {
            done.accept(Optional.empty());
        }
        SortedMap<Integer, Optional<Rejection>> outcomes = new TreeMap<>();
        for (int index = 0; index < items.size(); index++) {
            int position = index;
            step.accept(items.get(index), outcome -> {
                outcomes.put(position, outcome);
                if (outcomes.size() == items.size()) {
                    done.accept(
                            outcomes.values().stream().flatMap(Optional::stream).findFirst());
                }
            });
        }
    }

    /** The order depends on the transaction, so that a repeated endorsement does not spread the data to further members. */
    private List<Member> shuffle(Push push) {
        long seed = (long) Objects.hash(push.set().transaction(), members.self()) << Integer.SIZE;
        return push.entitled().stream()
                .sorted(Comparator.comparingLong(
                        member -> new SplittableRandom(seed + member.identity().hashCode()).nextLong()))
                .toList();
    }

    /** One healthy member of each organisation comes first, so that the data survives the loss of any organisation. */
    private List<RemotePeer> rank(List<Member> entitled) {
        Set<Optional<MspId>> organisations = new HashSet<>();
        List<RemotePeer> first = new ArrayList<>();
        List<RemotePeer> others = new ArrayList<>();
        for (Member member : entitled) {
            boolean isFirst = pushing.isHealthy(member.peer())
                    && organisations.add(context.crypto().organisationOf(member.identity()));
            (isFirst ? first : others).add(member.peer());
        }
        others.sort(Comparator.comparing(peer -> !pushing.isHealthy(peer)));
        first.addAll(others);
        return first;
    }
}
