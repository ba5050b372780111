package dev.grapevine.simulation;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.gossipservice.replication.PeerPorts;
import dev.grapevine.node.MemberPorts;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.RemoteKey;
import dev.grapevine.state.Ledger;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Gives every peer a remote key that takes 50 to 100 ms, so that signatures overtake each other. A blocking signature is an error. */
public final class SimulatedHsms implements SimulatedPeer.Surroundings {
    private final Set<PkiId> hanging = new HashSet<>();

    /** Has the peer's signatures time out after five seconds. */
    public void hang(SimulatedPeer peer) {
        hanging.add(peer.pkiId());
    }

    void recover() {
        hanging.clear();
    }

    @Override
    public PeerPorts ports(PeerPorts usual, VirtualTime.Node loop) {
        MemberPorts member = usual.member();
        return new PeerPorts(
                new MemberPorts(
                        member.scheduler(),
                        member.workers(),
                        member.transport(),
                        new Key(member.self(), loop),
                        member.crypto(),
                        member.incarnations(),
                        member.snapshots(),
                        member.messages(),
                        member.memory(),
                        member.meters()),
                usual.trust(),
                usual.orderers(),
                usual.channelTlsRoots(),
                usual.deliverTlsHash());
    }

    @Override
    public Ledger ledger(Ledger usual) {
        return usual;
    }

    private final class Key implements SigningIdentity, RemoteKey {
        private final SigningIdentity identity;
        private final VirtualTime.Node loop;

        Key(SigningIdentity identity, VirtualTime.Node loop) {
            this.identity = identity;
            this.loop = loop;
        }

        @Override
        public ByteString sign(ByteString payload) {
            throw new AssertionError("a node has waited for a remote key");
        }

        @Override
        public CompletableFuture<ByteString> sign(ByteString payload, boolean urgent) {
            CompletableFuture<ByteString> signature = new CompletableFuture<>();
            if (outage().isPresent()) {
                loop.schedule(
                        Duration.ofSeconds(5),
                        () -> signature.completeExceptionally(new IllegalStateException("timeout")));
            } else {
                loop.schedule(
                        Duration.ofMillis(loop.random().nextInt(50, 100)),
                        () -> signature.complete(identity.sign(payload)));
            }
            return signature;
        }

        @Override
        public Optional<String> outage() {
            return Optional.of("timeout").filter(reason -> hanging.contains(pkiId()));
        }

        @Override
        public Optional<RemoteKey> remoteKey() {
            return Optional.of(this);
        }

        @Override
        public MspId mspId() {
            return identity.mspId();
        }

        @Override
        public ByteString serialized() {
            return identity.serialized();
        }

        @Override
        public PkiId pkiId() {
            return identity.pkiId();
        }
    }
}
