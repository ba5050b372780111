package dev.grapevine.replication.privdata;

import com.google.protobuf.ByteString;
import dev.grapevine.base.memory.MemoryBudget;
import dev.grapevine.base.memory.SharedBytes;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.gossipservice.privdata.ChannelMembers;
import dev.grapevine.gossipservice.privdata.Copies;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.RecordingMeters;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.metrics.RejectionLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.PvtDataDigest;
import org.jspecify.annotations.Nullable;

/** Peers that exchange private data in virtual time: the production classes over ledgers in memory. A message takes five milliseconds. */
final class ModelNetwork {
    private static final Duration DELAY = Duration.ofMillis(5);

    final VirtualTime time;
    final ModelChain chain = new ModelChain();
    final List<Peer> peers = new ArrayList<>();
    /** Whether a message from one peer to another is lost. */
    BiPredicate<Peer, Peer> loses = (from, to) -> false;

    ModelNetwork(long seed) {
        time = new VirtualTime(seed);
    }

    Peer add(MspId organisation, String name) {
        return add(organisation, name, SettingValues.DEFAULTS);
    }

    Peer add(MspId organisation, String name, SettingValues config) {
        Peer peer = new Peer(organisation, name, config);
        peers.add(peer);
        return peer;
    }

    /** A request that a peer has sent. */
    record Request(Duration at, Peer to, GossipMessage message) {
        List<PvtDataDigest> digests() {
            return message.getPrivateReq().getDigestsList();
        }
    }

    final class Peer implements ChannelMembers {
        final MspId organisation;
        final SigningIdentity identity;
        final RemotePeer address;
        final ModelLedger ledger;
        RecordingMeters meters = new RecordingMeters();
        final List<Request> requests = new ArrayList<>();
        final List<GossipMessage> pushes = new ArrayList<>();
        private final SettingValues config;
        private VirtualTime.Node loop = time.newNode();
        PrivateDataExchange exchange;
        boolean alive = true;
        boolean listedWhileDead;

        /** Whether gossip shows this peer to nobody. */
        boolean hidden;
        /** Takes the requests that the peer gets, in place of its exchange. */
        @Nullable
        Consumer<ReceivedMessage> script;

        private Peer(MspId organisation, String name, SettingValues config) {
            this.organisation = organisation;
            this.config = config;
            this.identity = ModelledCrypto.identity(organisation, name);
            this.address = new RemotePeer(name, identity.pkiId());
            this.ledger = new ModelLedger(chain, organisation, loop);
            this.exchange = begin();
        }

        private PrivateDataExchange begin() {
            loop.onFailure(failure -> {
                throw new AssertionError(failure);
            });
            PrivateDataContext context = new PrivateDataContext(
                    ModelChain.CHANNEL,
                    loop,
                    loop,
                    ModelChain.crypto(organisation),
                    new SharedBytes(MemoryBudget.AMPLE),
                    meters,
                    new RejectionLog(loop, meters));
            PrivateDataExchange begun = new PrivateDataExchange(context, config, ledger, this);
            loop.execute(begun::start);
            return begun;
        }

        void kill() {
            alive = false;
            loop.stop();
            ledger.listeners.clear();
        }

        /** Starts a peer that was killed, with its ledger. */
        void start() {
            alive = true;
            meters = new RecordingMeters();
            loop = time.newNode();
            ledger.loop = loop;
            exchange = begin();
        }

        void run(Runnable task) {
            loop.execute(task);
        }

        /** Commits all blocks up to a height. */
        void commitUntil(long height) {
            run(() -> {
                while (ledger.height() < height) {
                    ledger.commit();
                    exchange.committed(ledger.height() - 1);
                }
            });
        }

        @Override
        public List<Member> all() {
            return peers.stream()
                    .filter(peer -> peer != this && !peer.hidden && (peer.alive || peer.listedWhileDead))
                    .map(peer -> new Member(peer.address, peer.identity.serialized(), true, peer.ledger.height()))
                    .toList();
        }

        @Override
        public ByteString self() {
            return identity.serialized();
        }

        @Override
        public Optional<ByteString> identity(PkiId id) {
            return peers.stream()
                    .filter(peer -> peer.identity.pkiId().equals(id))
                    .map(Peer::self)
                    .findFirst();
        }

        @Override
        public void send(SignedGossipMessage message, RemotePeer receiver) {
            Peer to = peers.stream()
                    .filter(peer -> peer.address.equals(receiver))
                    .findFirst()
                    .orElseThrow();
            if (message.message().hasPrivateReq()) {
                requests.add(new Request(Duration.ofNanos(time.nanoTime()), to, message.message()));
            }
            send(message.message(), to);
        }

        void send(GossipMessage message, Peer to) {
            if (alive && !loses.test(this, to)) {
                Received received = new Received(message, identity);
                received.onAnswer = answer -> to.send(answer, this);
                Consumer<ReceivedMessage> handler =
                        to.script == null || !message.hasPrivateReq() ? to.exchange::handle : to.script;
                to.loop.schedule(DELAY, () -> handler.accept(received));
            }
        }

        @Override
        public void push(
                SignedGossipMessage message, List<RemotePeer> receivers, Duration patience, Consumer<Copies> done) {
            pushes.add(message.message());
            receivers.forEach(receiver -> send(message, receiver));
            List<Peer> reached = peers.stream()
                    .filter(peer -> receivers.contains(peer.address) && !loses.test(this, peer))
                    .toList();
            int copies = (int) reached.stream().filter(peer -> peer.alive).count();
            loop.schedule(
                    reached.size() == receivers.size() ? DELAY : patience, () -> done.accept(new Copies(copies, "")));
        }
    }
}
