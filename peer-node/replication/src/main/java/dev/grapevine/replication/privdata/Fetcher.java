package dev.grapevine.replication.privdata;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.discovery.PeerSelection;
import dev.grapevine.gossipservice.privdata.ChannelMembers;
import dev.grapevine.gossipservice.privdata.ChannelMembers.Member;
import dev.grapevine.ledger.privatedata.MissingSet;
import dev.grapevine.ledger.privatedata.PrivateLedger;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.proto.PkiId;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Asks other peers for the sets that this peer lacks, from the verification of their block until they are here or have expired. No commit
 * waits for it.
 *
 * <p>It asks the next peer after a negative response or 500 ms of silence. Each peer gets one request at a time, for up
 * to 50 sets. If a channel lacks more than 2,048 sets, their list stays on disk and is pulled in batches, with a wait
 * of between a minute and an hour after each pass. Blocks whose private data waits to be stored or pulled may take 64
 * MiB for each channel, within the heap quota for waiting blocks. Beyond that, their sets are pulled after the commit.
 */
final class Fetcher {
    /** While sets are missing, this is how soon a peer that has appeared is noticed. */
    private static final long LOOK = Duration.ofSeconds(2).toNanos();
    /** Bytes of verified blocks, with their private data, that may wait for the ledger's look. The sets of further blocks are asked for after the commit. */
    private static final long MAX_PREPARING = 64L << 20;

    private static final int MIN_CHARGE = 16 << 10;

    private final PrivateDataContext context;
    private final SettingValues config;
    private final PrivateLedger ledger;
    private final ChannelMembers members;
    private final Wants wants = new Wants();
    private final Reconciliation reconciliation;
    private final Sweep sweep;
    private final Requests requests;
    private final Entitlements entitlements;
    private final Alarm alarm;
    /** The blocks whose attached sets the ledger has not stored yet; nobody is asked for their sets meanwhile. */
    private final Set<Long> attaching = new HashSet<>();

    private Set<RemotePeer> present = Set.of();
    private long preparing;
    private boolean stopped;

    Fetcher(PrivateDataContext context, SettingValues config, PrivateLedger ledger, ChannelMembers members) {
        this.context = context;
        this.config = config;
        this.ledger = ledger;
        this.members = members;
        this.alarm = new Alarm(context.scheduler());
        this.reconciliation = new Reconciliation(context.channel(), config, ledger);
        this.sweep = new Sweep(context, config, ledger, reconciliation, wants, this::askSoon);
        this.requests = new Requests(context, config, ledger, members, wants, this::askSoon);
        this.entitlements = new Entitlements(context, this::askSoon);
    }

    /**
     * A block has been verified.
     *
     * @param attached the private data that came with the block
     * @param sender the PKI-ID of the peer that has sent that
     */
    void verified(VerifiedBlock block, List<ByteString> attached, ByteString sender) {
        long number = block.number();
        long bytes = attached.stream().mapToLong(ByteString::size).sum();
        long charge = Math.max(MIN_CHARGE, block.bytes().size() + bytes);
        boolean hasRoom = preparing == 0
                || preparing + charge
                        <= Math.min(MAX_PREPARING, context.waiting().limit(0));
        if (stopped
                || !hasRoom
                || attaching.contains(number)
                || (attached.isEmpty() && members.all().isEmpty())) {
            return;
        }
        preparing += charge;
        context.waiting().take(bytes);
        if (!attached.isEmpty()) {
            attaching.add(number);
        }
        context.<List<MissingSet>>call(
                answer -> ledger.prepare(block.block(), attached, sender, answer), (sets, failure) -> {
                    preparing -= charge;
                    context.waiting().release(bytes);
                    boolean wasAttaching = !attached.isEmpty() && attaching.remove(number);
                    boolean lacks =
                            sets != null && !sets.isEmpty() && Long.compareUnsigned(number, ledger.height()) >= 0;
                    if (sets != null && lacks) {
                        sets.forEach(
                                set -> wants.addNew(set, context.scheduler().nanoTime()));
                    }
                    if (lacks || wasAttaching) {
                        askSoon();
                    }
                });
    }

    /** A block has been committed; the ledger has told of its missing sets before. */
    void committed(long block) {
        wants.committed(block);
    }

    void missing(List<MissingSet> sets) {
        long now = context.scheduler().nanoTime();
        sets.forEach(set -> wants.addNew(set, now).committed = true);
        askSoon();
    }

    void arrived(SetId set) {
        wants.remove(set);
    }

    void listChanged() {
        if (!stopped && reconciliation.coversAny()) {
            sweep.begin();
        }
    }

    void answered(ReceivedMessage answer) {
        requests.answered(answer);
    }

    void heardFrom(PkiId peer) {
        requests.heardFrom(peer);
    }

    void configurationApplied() {
        entitlements.forget();
        wants.all().forEach(want -> want.exhausted = false);
        askSoon();
    }

    /** Sets every clock back, and asks for all missing sets now. */
    void askNow() {
        long now = context.scheduler().nanoTime();
        wants.all().forEach(want -> want.restart(now));
        sweep.hurry();
        sweep.begin();
        askSoon();
    }

    /** The sets that are being asked for, by place. */
    Wants wants() {
        return wants;
    }

    private void askSoon() {
        if (!stopped) {
            alarm.setAtLatest(Duration.ZERO, this::ask);
        }
    }

    private void ask() {
        long now = context.scheduler().nanoTime();
        long height = ledger.height();
        Predicate<Space> reconciled = reconciliation.collections();
        wants.all()
                .removeIf(want -> want.set.isGoneAt(height)
                        || (!want.committed && Long.compareUnsigned(want.id().block(), height) < 0)
                        || (!reconciled.test(want.id().collection()) && want.hasHadFirstAttempts(now, config)));
        if (!wants.all().isEmpty()) {
            PeerChoice choice = new PeerChoice(lookAtPeers(), members.self(), entitlements);
            List<Want> due = wants.all().stream()
                    .filter(want ->
                            want.isDue(now) && !attaching.contains(want.id().block()))
                    .sorted(Wants.URGENCY)
                    .toList();
            for (Want want : due) {
                choice.choose(want, peer -> requests.hasRoom(peer, want, now))
                        .ifPresent(peer -> requests.add(peer, want, now));
            }
            requests.send(now);
            long wait = wants.all().stream()
                    .mapToLong(want -> want.untilDue(now))
                    .reduce(Math.min(LOOK, requests.untilFree(now)), Math::min);
            alarm.setAtLatest(Duration.ofNanos(wait), this::ask);
        }
        sweep.goOn();
    }

    private List<Member> lookAtPeers() {
        List<Member> peers = members.all();
        Set<RemotePeer> now = peers.stream().map(Member::peer).collect(Collectors.toSet());
        if (!now.equals(present)) {
            if (!present.containsAll(now)) {
                sweep.hurry();
            }
            present = now;
            requests.retain(now);
            wants.all().forEach(want -> want.peersChanged(now));
        }
        return PeerSelection.shuffle(peers, context.scheduler().random());
    }

    void stop() {
        stopped = true;
        alarm.cancel();
        sweep.stop();
        requests.stop();
    }
}
