package dev.grapevine.gossip;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.GossipKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.discovery.NodePorts;
import dev.grapevine.gossip.push.BatchingEmitter;
import dev.grapevine.gossip.push.PushedMessage;
import dev.grapevine.proto.Extensions;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Gossip of one node: takes everything that comes in, pulls identities, pushes what is new. On the loop only. */
public final class GossipNode {
    /** Of everything that is under verification at one time. */
    private static final long VERIFICATION_BYTES = 128L << 20;

    private final NodePorts ports;
    private final Verifications verifications;
    private final Dissemination dissemination;
    private final BatchingEmitter emitter;
    private final IdentityPull identityPull;
    private final Router router;
    private ChannelDispatch channels = new NoChannels();
    private final Map<Extensions.Subject, Consumer<ReceivedMessage>> programs = new EnumMap<>(Extensions.Subject.class);

    /** Drops and counts what is about channels, of which this node has none. */
    private final class NoChannels implements ChannelDispatch {
        @Override
        public void receive(ReceivedMessage received) {
            ports.drop("unknown-channel");
        }

        @Override
        public Consumer<PushedMessage> round() {
            return message -> ports.drop("not-for-the-push");
        }

        @Override
        public List<NetworkMember> membersOf(ByteString channel) {
            return List.of();
        }
    }

    /** @param discovery handles alive messages, membership requests and membership responses */
    public GossipNode(NodePorts ports, SettingValues settings, Consumer<ReceivedMessage> discovery) {
        this.ports = ports;
        verifications = new Verifications(ports.workers(), VERIFICATION_BYTES, ports::drop);
        dissemination = new Dissemination(ports, settings.get(GossipKeys.PROPAGATE_PEER_NUM));
        emitter = new BatchingEmitter(ports.scheduler(), settings, this::round);
        identityPull = new IdentityPull(ports, settings, verifications);
        router = new Router(ports, identityPull::handle, discovery, programs);
    }

    /** Has what is about channels handled from now on; before that, and for a node without channels, it is dropped. */
    public void handOn(ChannelDispatch toChannels) {
        channels = toChannels;
    }

    /** Has what is about shared data, or between programs, handled from now on; before that it is dropped. */
    public void handOn(Extensions.Subject subject, Consumer<ReceivedMessage> handler) {
        programs.put(subject, handler);
    }

    /** Begins to pull identities. */
    public void start() {
        identityPull.start();
    }

    /** Ends all timers; nothing is pushed or pulled any more. */
    public void stop() {
        identityPull.stop();
        emitter.stop();
    }

    /** Handles one message of an authenticated peer; whatever it contains, nothing is thrown. */
    public void receive(ReceivedMessage received) {
        router.receive(received, channels);
    }

    private void round(List<PushedMessage> batch) {
        Consumer<PushedMessage> aboutChannels = channels.round();
        for (PushedMessage outgoing : batch) {
            if (outgoing.message().message().hasAliveMsg()) {
                dissemination.sendAlive(outgoing);
            } else {
                aboutChannels.accept(outgoing);
            }
        }
    }

    /**
     * Pushes a message: our own, or one to be passed on.
     *
     * @param from the peer it came from; null for our own
     */
    public void push(SignedGossipMessage message, @Nullable PkiId from) {
        PushedMessage outgoing = new PushedMessage(message, from);
        switch (message.type()) {
            case ALIVE_MSG, DATA_MSG, LEADERSHIP_MSG, STATE_INFO -> emitter.add(outgoing);
            default -> new ApplicationPush(ports, dissemination, channels).send(outgoing);
        }
    }

    /** To be told of every identity that the identity store has removed. */
    public void identityRemoved(PkiId peer) {
        identityPull.forget(peer);
    }

    public IdentityPull identityPull() {
        return identityPull;
    }

    public NodePorts ports() {
        return ports;
    }

    /** Checks a message's signature on a worker. The message is dropped for the given reason if its signer's identity is unknown. */
    public void verify(ReceivedMessage received, PkiId signer, String ifUnknown, Consumer<Boolean> done) {
        ports.verifierOf(signer)
                .ifPresentOrElse(
                        verifier -> verifications.submit(
                                received, () -> received.message().verify(verifier), done),
                        () -> ports.drop(ifUnknown));
    }

    /** The checks of whatever peers send, which share one bound. */
    public Verifications verifications() {
        return verifications;
    }

    /** The sender of pushed messages. */
    public Dissemination dissemination() {
        return dissemination;
    }
}
