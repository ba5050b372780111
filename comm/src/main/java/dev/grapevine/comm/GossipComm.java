package dev.grapevine.comm;

import dev.grapevine.base.memory.MemoryBudget;
import dev.grapevine.base.settings.ConnectionKeys;
import dev.grapevine.base.settings.ExtensionKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.base.time.Workers;
import dev.grapevine.crypto.IdentityStore;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.metrics.RejectionLog;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.gossip.GossipMessage.ContentCase;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The one {@link Comm}, over whatever {@link Transport}. On the loop only, constructor included. */
public final class GossipComm implements Comm {
    private static final Logger LOG = LoggerFactory.getLogger(GossipComm.class);

    /** A link that lives shorter than this was probably killed by a race of two dials. */
    private static final Duration QUICK_END = Duration.ofSeconds(1);

    private final SettingValues config;
    private final Transport transport;
    private final PkiId self;
    private final Scheduler scheduler;
    private final RejectionLog rejections;
    private final CommCounters counters;
    private final ReceiveBudget receiveBudget;
    private final SendBudget sendBudget;
    private final BlockCompression compression;
    private final Dialer dialer;
    private final DialTable dials;
    private final ClaimedAddresses addresses;
    private final LinkTable links;
    private final PeerProbes probes;
    private final HalfOpenStreams halfOpen;
    private final Acknowledgements acknowledgements;
    private final Link.Owner linkOwner = new LinkEvents();
    private Consumer<ReceivedMessage> receiver = message -> {};
    private Consumer<PkiId> presumedDead = peer -> {};
    private Consumer<PkiId> refused = peer -> {};
    private Consumer<PkiId> broken = peer -> {};
    private Consumer<PkiId> parted = peer -> {};
    private Consumer<PkiId> identitySwitch = peer -> {};
    private Consumer<PkiId> receiving = peer -> {};
    private Consumer<PkiId> silent = peer -> {};
    private boolean stopped;

    /**
     * @param self whom we are, and prove to be
     * @param identities takes the identities of the peers we shake hands with
     * @param workers verify signatures
     */
    public GossipComm(
            SettingValues config,
            Transport transport,
            SigningIdentity self,
            IdentityStore identities,
            Scheduler scheduler,
            Workers workers,
            RejectionLog rejections,
            MemoryBudget memory,
            Meters meters) {
        this.config = config;
        this.transport = transport;
        this.self = self.pkiId();
        this.scheduler = scheduler;
        this.rejections = rejections;
        this.counters = new CommCounters(meters);
        this.receiveBudget = new ReceiveBudget(memory);
        this.sendBudget = new SendBudget(memory);
        this.compression = new BlockCompression(config, workers);
        Handshake.Terms terms = new Handshake.Terms(
                this.self,
                new OwnIntroduction(self, scheduler, config.get(ExtensionKeys.EXTENSIONS)),
                identities,
                scheduler,
                workers,
                new SerialQueue(),
                CommLimits.HANDSHAKE_BYTES,
                config.get(ConnectionKeys.CONN_TIMEOUT));
        this.dialer = new Dialer(transport, config, terms);
        this.addresses = new ClaimedAddresses(identities, scheduler);
        this.dials = new DialTable(config, dialer, addresses, scheduler, sendBudget, counters, new DialEvents());
        this.links = new LinkTable(
                new LinkTieBreak(
                        this.self,
                        config.get(ExtensionKeys.EXTENSIONS),
                        config.get(ConnectionKeys.DIAL_TIMEOUT).plus(config.get(ConnectionKeys.CONN_TIMEOUT))),
                scheduler);
        this.probes = new PeerProbes(dialer, addresses, dials, links, scheduler);
        DialBack dialBack = new DialBack(self.mspId(), scheduler, probes::find);
        this.halfOpen = new HalfOpenStreams(
                terms,
                rejections,
                config.get(ExtensionKeys.EXTENSIONS)
                        ? dialBack::serve
                        : probe -> probe.stream().close(),
                this::established);
        this.acknowledgements = new Acknowledgements(scheduler);
    }

    /** Begins to accept streams. Set the receiver and the listeners before. */
    public void start() {
        transport.start(stream -> halfOpen.accept(new GuardedStream(stream, scheduler)));
    }

    /**
     * Ends all dials and handshakes, and all links once their control lanes are empty; later messages are dropped. Closes the transport
     * too.
     */
    public void stop() {
        stopped = true;
        scheduler.attempt(() -> dials.stop("stopped"));
        scheduler.attempt(() -> links.finishAll("stopped"));
        scheduler.attempt(() -> acknowledgements.stop("stopped"));
        transport.close();
    }

    @Override
    public void send(SignedGossipMessage message, Collection<RemotePeer> peers) {
        Outgoing outgoing = Outgoing.of(message);
        peers.forEach(peer -> send(outgoing, peer));
    }

    @Override
    public Transfer transfer(SignedGossipMessage message, RemotePeer peer) {
        LinkTransfer transfer = new LinkTransfer();
        send(new Outgoing(message, false, why -> transfer.dropped(), transfer::writtenBy), peer);
        return transfer;
    }

    private void send(Outgoing outgoing, RemotePeer peer) {
        if (stopped || self.equals(peer.pkiId())) {
            counters.dropped(outgoing, stopped ? "stopped" : "to-ourselves");
            return;
        }
        Optional<Link> link = peer.pkiId() == null ? links.at(peer.endpoint()) : links.get(peer.pkiId());
        if (link.isPresent()) {
            link.get().send(outgoing);
        } else {
            dials.send(peer, outgoing);
        }
    }

    @Override
    public void sendWithAck(
            SignedGossipMessage message,
            Collection<RemotePeer> peers,
            int minimum,
            Duration timeout,
            Consumer<Map<RemotePeer, String>> done) {
        Acknowledgements.Waiting waiting =
                acknowledgements.await(message.message().getNonce(), peers, minimum, timeout, results -> {
                    results.forEach((peer, failure) -> Optional.ofNullable(peer.pkiId())
                            .filter(id -> !failure.isEmpty() && isSilent(id, timeout))
                            .ifPresent(silent));
                    done.accept(results);
                });
        for (RemotePeer peer : peers) {
            PkiId pkiId = peer.pkiId();
            if (pkiId != null) {
                send(new Outgoing(message, true, why -> waiting.settle(pkiId, why), link -> {}), peer);
            }
        }
        waiting.sealed();
    }

    @Override
    public void withdraw(SignedGossipMessage message, PkiId peer) {
        links.get(peer).ifPresent(link -> link.queue().withdraw(message));
    }

    @Override
    public void compress(SignedGossipMessage message, Consumer<SignedGossipMessage> done) {
        compression.compress(message, done);
    }

    @Override
    public void probe(RemotePeer peer, Consumer<Verdict<Boolean>> done) {
        probes.probe(peer, false, done);
    }

    @Override
    public void ping(RemotePeer peer, Consumer<Verdict<Boolean>> done) {
        probes.probe(
                peer, Optional.ofNullable(peer.pkiId()).filter(links::isBroken).isPresent(), done);
    }

    @Override
    public void redial(PkiId peer, boolean afresh, Consumer<Boolean> answered) {
        Optional<RemotePeer> found = addresses.lastFound(peer);
        found.filter(at -> afresh).map(RemotePeer::endpoint).ifPresent(transport::forgetConnection);
        found.ifPresent(at -> probe(at, verdict -> answered.accept(verdict.isAccepted())));
    }

    @Override
    public boolean wasDialled(PkiId peer) {
        return addresses.lastFound(peer).isPresent();
    }

    @Override
    public boolean wasFoundAt(RemotePeer peer) {
        return addresses.isCertain(peer);
    }

    @Override
    public void restartDial(PkiId peer) {
        dials.restart(peer);
    }

    @Override
    public void resetBackoff(PkiId peer) {
        dials.resetBackoff(peer);
    }

    @Override
    public void handshake(RemotePeer peer, Consumer<Verdict<ConnectionInfo>> done) {
        probes.handshake(peer, done);
    }

    @Override
    public boolean isReceiving(PkiId peer) {
        return links.get(peer)
                .filter(link -> link.isReceiving(scheduler.nanoTime()))
                .isPresent();
    }

    @Override
    public boolean hasCarriedBulk(PkiId peer) {
        return links.get(peer)
                .filter(link -> link.hasCarriedBulk(scheduler.nanoTime()))
                .isPresent();
    }

    @Override
    public boolean mayBeSending(PkiId peer) {
        return links.get(peer)
                .filter(link -> link.mayBeSending(scheduler.nanoTime()))
                .isPresent();
    }

    @Override
    public boolean isReceivingSlowly(PkiId peer) {
        return links.get(peer)
                .filter(link -> link.isReceivingSlowly(scheduler.nanoTime()))
                .isPresent();
    }

    @Override
    public boolean isSilent(PkiId peer, Duration time) {
        return links.get(peer)
                .filter(link -> link.isSilent(scheduler.nanoTime(), time))
                .isPresent();
    }

    @Override
    public void onSilent(Consumer<PkiId> listener) {
        silent = listener;
    }

    @Override
    public boolean isWithinMessage(PkiId peer) {
        return links.get(peer)
                .filter(link -> link.isWithinFrame(scheduler.nanoTime()))
                .isPresent();
    }

    @Override
    public void onReceiving(Consumer<PkiId> listener) {
        receiving = listener;
    }

    @Override
    public void close(PkiId peer, String reason) {
        LOG.debug("Closing a gossip connection: peer={} reason={}", peer, reason);
        links.close(peer, reason);
    }

    @Override
    public Optional<ConnectionInfo> connection(PkiId peer) {
        return links.get(peer).map(Link::remote);
    }

    @Override
    public void onMessage(Consumer<ReceivedMessage> newReceiver) {
        receiver = newReceiver;
    }

    @Override
    public void onPresumedDead(Consumer<PkiId> listener) {
        presumedDead = listener;
    }

    @Override
    public void onRefused(Consumer<PkiId> listener) {
        refused = listener;
    }

    @Override
    public void onBroken(Consumer<PkiId> listener) {
        broken = listener;
    }

    @Override
    public boolean isBroken(PkiId peer) {
        return links.isBroken(peer);
    }

    @Override
    public void onParted(Consumer<PkiId> listener) {
        parted = listener;
    }

    @Override
    public void onIdentitySwitch(Consumer<PkiId> listener) {
        identitySwitch = listener;
    }

    private void established(AuthenticatedStream proven) {
        OutboundQueue queue = new OutboundQueue(config, sendBudget, counters);
        dials.linked(proven.connection().pkiId()).ifPresent(waiting -> waiting.moveTo(queue));
        admit(proven, null, queue);
    }

    private void admit(AuthenticatedStream proven, @Nullable Dial dial, OutboundQueue queue) {
        if (stopped) {
            proven.stream().abort("stopped");
            queue.drop("stopped");
            return;
        }
        LOG.debug(
                "Gossip connection established: peer={} direction={}",
                proven.connection(),
                dial == null ? "inbound" : "outbound");
        FrameIntake intake = new FrameIntake(proven.stream(), config, receiveBudget);
        links.admit(new Link(proven, dial, scheduler.nanoTime(), queue, intake, compression, counters, linkOwner));
    }

    private void answer(Link link, SignedGossipMessage message) {
        if (compression.sendsTo(link.remote())) {
            compression.compress(message, compressed -> answer(link, Outgoing.answer(compressed)));
        } else {
            answer(link, Outgoing.answer(message));
        }
    }

    private void answer(Link link, Outgoing outgoing) {
        if (link.isEnded() || stopped) {
            counters.dropped(outgoing, "link-ended");
        } else {
            links.get(link.pkiId()).orElse(link).send(outgoing);
        }
    }

    private void presumeDead(PkiId pkiId) {
        scheduler.attempt(() -> presumedDead.accept(pkiId));
    }

    private final class DialEvents implements DialTable.Owner {
        @Override
        public void connected(Dial dial, AuthenticatedStream proven) {
            PkiId expected = dial.peer().pkiId();
            addresses.found(proven.connection().pkiId(), dial.peer().endpoint());
            OutboundQueue queue = new OutboundQueue(config, sendBudget, counters);
            dial.waiting().moveTo(queue);
            admit(proven, dial, queue);
            if (expected != null && !expected.equals(proven.connection().pkiId())) {
                LOG.info(
                        "A different peer responded at the dialled address: found={} expected={}",
                        proven.connection(),
                        expected);
                scheduler.attempt(() -> identitySwitch.accept(expected));
            }
        }

        @Override
        public void failed(Dial dial, Rejection why) {
            LOG.debug("Cannot reach a peer: peer={} reason={}", dial.peer(), why);
            PkiId pkiId = dial.peer().pkiId();
            if (pkiId == null) {
                return;
            }
            if (why.reason().equals(Rejection.UNKNOWN_ORGANISATION)) {
                scheduler.attempt(() -> parted.accept(pkiId));
                return;
            }
            if (why.reason().equals(Transport.REFUSED)) {
                scheduler.attempt(() -> refused.accept(pkiId));
            }
            presumeDead(pkiId);
        }
    }

    private final class LinkEvents implements Link.Owner {
        @Override
        public long now() {
            return scheduler.nanoTime();
        }

        @Override
        public void progressed(Link link) {
            if (link.noteProgress(scheduler.nanoTime())) {
                receiving.accept(link.pkiId());
            }
        }

        @Override
        public void received(Link link, SignedGossipMessage message, int charge) {
            new AcceptedMessage(link, message, charge, GossipComm.this::answer).deliver(this::handle);
            link.noteMessage(scheduler.nanoTime());
        }

        /** Handles messages about links here, and hands the rest to the node. */
        private void handle(AcceptedMessage accepted) {
            SignedGossipMessage message = accepted.message();
            if (message.type() == ContentCase.ACK) {
                acknowledgements.received(
                        accepted.sender().pkiId(),
                        message.message().getNonce(),
                        message.message().getAck().getError());
            } else if (message.type() == ContentCase.CONN
                    || (message.type() == ContentCase.EMPTY
                            && message.extension().isEmpty())) {
                LOG.trace("Ignoring a message: {}", accepted);
            } else {
                receiver.accept(accepted);
            }
        }

        @Override
        public void malformed(Link link, String detail) {
            rejections.report(link.remote(), new Rejection("malformed-envelope", detail));
            links.ended(link);
        }

        @Override
        public void ended(Link link, StreamEnd end) {
            LOG.debug("Gossip connection closed: peer={} reason={}", link.remote(), end.detail());
            if (!links.ended(link) || retries(link, end)) {
                return;
            }
            boolean unsent = !link.queue().isEmpty();
            link.queue().drop("link-ended");
            if (unsent && !end.clean()) {
                presumeDead(link.pkiId());
            }
            if (end.isBroken()) {
                links.broke(link.pkiId());
                scheduler.attempt(() -> broken.accept(link.pkiId()));
            }
        }

        private boolean retries(Link link, StreamEnd end) {
            Dial dial = link.dial();
            if (dial == null || scheduler.nanoTime() - link.since() > QUICK_END.toNanos()) {
                return false;
            }
            if (!end.clean()) {
                dials.refused(dial);
            }
            return end.clean() && dials.retry(dial, link.queue());
        }
    }
}
