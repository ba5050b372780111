package dev.grapevine.replication.privdata;

import static dev.grapevine.proto.metrics.PrivateDataMetrics.GOSSIP_PRIVDATA_PULL_DURATION;
import static dev.grapevine.proto.metrics.PrivateDataMetrics.PRIVDATA_REQUESTS_SENT;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.PrivateDataKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.gossipservice.privdata.ChannelMembers;
import dev.grapevine.ledger.privatedata.PrivateLedger;
import dev.grapevine.ledger.privatedata.Receipt;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.SignedGossipMessage;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.PvtDataElement;
import org.hyperledger.fabric.protos.gossip.RemotePvtDataRequest;
import org.jspecify.annotations.Nullable;

/**
 * Our requests for private data, and their answers. A peer gets one request at a time, since a Go peer works through a channel's requests in
 * one queue. An answer counts only with the nonce of an open request and from the peer that was asked.
 *
 * <p>An answer must arrive within 30 s. Sets that were not requested are ignored, and so are more than 100 payloads for
 * one set.
 */
final class Requests {
    private static final int MAX_DIGESTS = 50;
    /** Payloads of one element that are tried; an honest peer has one for each endorser at most. */
    private static final int MAX_PAYLOADS = 100;
    /** After this time a silent peer may be asked again, for half as much: a Go peer's answer of over 100 MiB never arrives. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    /** Until then a late answer still counts. */
    private static final Duration LIFE = Duration.ofSeconds(30);
    /** After an answer without data a peer is asked only for urgent sets for this long. */
    private static final long PAUSE = Duration.ofSeconds(1).toNanos();

    private final PrivateDataContext context;
    private final SettingValues config;
    private final PrivateLedger ledger;
    private final ChannelMembers members;
    private final Wants wants;
    private final Runnable onChange;
    private final Set<RemotePeer> silent = new LinkedHashSet<>();
    private final Map<RemotePeer, Link> links = new HashMap<>();
    private final Map<Long, Request> open = new HashMap<>();
    private final Map<RemotePeer, Request> drafts = new LinkedHashMap<>();

    private static final class Link {
        private @Nullable Request current;
        private long pausedUntil;
        private int digests = MAX_DIGESTS;
    }

    private static final class Request {
        private final RemotePeer peer;
        private final Link link;
        private final Map<SetId, Want> sets = new LinkedHashMap<>();
        private final Set<Long> blocks = new HashSet<>();
        /** The same for all sets of a request, so that they are due together again. */
        private final double jitter;

        private long sent;
        private Scheduler.@Nullable Timer timer;

        Request(RemotePeer peer, Link link, double jitter) {
            this.jitter = jitter;
            this.peer = peer;
            this.link = link;
        }
    }

    /** @param onChange run when a peer has become free or a set is due again */
    Requests(
            PrivateDataContext context,
            SettingValues config,
            PrivateLedger ledger,
            ChannelMembers members,
            Wants wants,
            Runnable onChange) {
        this.context = context;
        this.config = config;
        this.ledger = ledger;
        this.members = members;
        this.wants = wants;
        this.onChange = onChange;
    }

    /** Whether the next request to a peer can take a set. */
    boolean hasRoom(RemotePeer peer, Want want, long now) {
        Request draft = drafts.get(peer);
        if (draft != null) {
            return draft.sets.size() < draft.link.digests
                    && (draft.blocks.size() < config.get(PrivateDataKeys.RECONCILE_BATCH_SIZE)
                            || draft.blocks.contains(want.id().block()));
        }
        Link link = links.get(peer);
        return link == null || (link.current == null && (want.isUrgent() || now - link.pausedUntil >= 0));
    }

    /** Puts a set into the next request to a peer. */
    void add(RemotePeer peer, Want want, long now) {
        Link link = links.computeIfAbsent(peer, first -> new Link());
        link.pausedUntil = now;
        Request draft = drafts.computeIfAbsent(
                peer,
                first -> new Request(peer, link, context.scheduler().random().nextDouble(0.9, 1.1)));
        draft.sets.put(want.id(), want);
        draft.blocks.add(want.id().block());
        want.asked(peer, now, config, draft.jitter);
    }

    /** Sends the requests that {@link #add} has made. */
    void send(long now) {
        List<Request> ready = List.copyOf(drafts.values());
        drafts.clear();
        ready.forEach(request -> context.scheduler().attempt(() -> send(request, now)));
    }

    private void send(Request request, long now) {
        long nonce = context.scheduler().random().nextLong();
        request.sent = now;
        request.timer = context.scheduler().schedule(PATIENCE, () -> overdue(nonce, request));
        request.link.current = request;
        open.put(nonce, request);
        RemotePvtDataRequest.Builder digests = RemotePvtDataRequest.newBuilder();
        request.sets.values().forEach(want -> digests.addDigests(want.set.digest()));
        members.send(
                SignedGossipMessage.unsigned(
                        context.message(nonce).setPrivateReq(digests).build()),
                request.peer);
        PRIVDATA_REQUESTS_SENT.in(context.meters(), context.channel().name()).increment();
    }

    private void overdue(long nonce, Request request) {
        request.timer = context.scheduler().schedule(LIFE.minus(PATIENCE), () -> open.remove(nonce));
        request.link.digests = Math.max(1, Math.min(request.link.digests, request.sets.size()) / 2);
        request.sets.values().forEach(want -> want.replies.put(request.peer, Want.Reply.NO_ANSWER));
        silent.add(request.peer);
        release(request);
    }

    private void release(Request request) {
        if (request.link.current == request) {
            request.link.current = null;
        }
        onChange.run();
    }

    /** Any message from a peer ends the backoff of the sets for which it gave no response. */
    void heardFrom(PkiId sender) {
        silent.stream().filter(peer -> sender.equals(peer.pkiId())).findFirst().ifPresent(peer -> {
            silent.remove(peer);
            long now = context.scheduler().nanoTime();
            wants.all().forEach(want -> want.heardFrom(peer, now));
            onChange.run();
        });
    }

    /** Takes an answer of any peer. */
    void answered(ReceivedMessage received) {
        GossipMessage message = received.message().message();
        Request request = open.get(message.getNonce());
        if (request == null || !received.sender().pkiId().equals(request.peer.pkiId())) {
            context.count("unsolicited");
            return;
        }
        open.remove(message.getNonce());
        Optional.ofNullable(request.timer).ifPresent(Scheduler.Timer::cancel);
        request.link.digests = Math.min(MAX_DIGESTS, 2 * request.link.digests);
        Map<SetId, List<ByteString>> elements = new HashMap<>();
        for (PvtDataElement element : message.getPrivateRes().getElementsList()) {
            if (request.sets.containsKey(SetId.of(element.getDigest()))) {
                elements.put(
                        SetId.of(element.getDigest()),
                        element.getPayloadList().stream().limit(MAX_PAYLOADS).toList());
            }
        }
        Map<SetId, List<ByteString>> given = new HashMap<>(elements);
        given.values().removeIf(List::isEmpty);
        if (given.isEmpty()) {
            conclude(request, elements.keySet(), Map.of());
            return;
        }
        Runnable release = received.hold();
        List<Want> offered = request.sets.values().stream()
                .filter(want -> given.containsKey(want.id()))
                .toList();
        offered.forEach(want -> want.offers++);
        context.<Map<SetId, Receipt>>call(
                answer -> ledger.offer(given, received.sender().pkiId().bytes(), answer), (receipts, failure) -> {
                    release.run();
                    offered.forEach(want -> want.offers--);
                    conclude(request, elements.keySet(), receipts == null ? Map.of() : receipts);
                    if (receipts == null) {
                        context.refuse(
                                "the local ledger", new Rejection("private-data-not-stored", String.valueOf(failure)));
                    }
                });
    }

    private void conclude(Request request, Set<SetId> mentioned, Map<SetId, Receipt> receipts) {
        release(request);
        long now = context.scheduler().nanoTime();
        boolean fruitful = receipts.values().stream().anyMatch(Receipt::isSettled);
        request.link.pausedUntil = fruitful ? now : now + PAUSE;
        request.sets.forEach((name, want) -> {
            Receipt receipt = receipts.get(name);
            if (receipt != null && receipt.isSettled()) {
                wants.remove(name);
                context.observe(GOSSIP_PRIVDATA_PULL_DURATION, request.sent);
            } else if (fruitful && !mentioned.contains(name)) {
                want.leftOut(request.peer, now);
            } else {
                want.failed(request.peer, receipt == Receipt.MISMATCH ? Want.Reply.MISMATCH : Want.Reply.NO_DATA, now);
            }
            // An honest peer that has seen a purge before us sends less than we expect, so nobody is blamed.
            if (receipt == Receipt.MISMATCH) {
                context.count("mismatch");
            }
        });
    }

    /** Nanoseconds until the pause of some peer ends. */
    long untilFree(long now) {
        return links.values().stream()
                .mapToLong(link -> link.pausedUntil - now)
                .filter(wait -> wait > 0)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Forgets the peers that have gone. */
    void retain(Set<RemotePeer> present) {
        links.keySet().retainAll(present);
        silent.retainAll(present);
    }

    void stop() {
        open.values().forEach(request -> Optional.ofNullable(request.timer).ifPresent(Scheduler.Timer::cancel));
        open.clear();
    }
}
