package dev.grapevine.comm;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.Pending;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.proto.Capability;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.SigningQueue;
import java.util.LinkedHashMap;
import java.util.Map;
import org.hyperledger.fabric.protos.gossip.ConnEstablish;
import org.hyperledger.fabric.protos.gossip.GossipMessage;

/**
 * Our side of the handshake: signed ConnEstablish messages. They say nothing about the other side, so a node needs only a
 * few (as client or server, as probe or not) and signs each once.
 */
final class OwnIntroduction {
    private static final int KEPT = 8;

    private final SigningIdentity self;
    private final SigningQueue signing;
    private final boolean extensions;
    private final Map<Kind, Pending<SignedGossipMessage>> signed = new LinkedHashMap<>();

    private record Kind(ByteString tlsHash, boolean probe) {}

    OwnIntroduction(SigningIdentity self, Scheduler loop, boolean extensions) {
        this.signing = new SigningQueue(loop, self);
        this.self = self;
        this.extensions = extensions;
    }

    Pending<SignedGossipMessage> message(ByteString tlsHash, boolean probe) {
        signed.values().removeIf(Pending::hasFailed);
        if (signed.size() >= KEPT) {
            signed.clear();
        }
        return signed.computeIfAbsent(new Kind(tlsHash, probe), this::sign);
    }

    private Pending<SignedGossipMessage> sign(Kind kind) {
        ConnEstablish.Builder conn = ConnEstablish.newBuilder()
                .setPkiId(self.pkiId().bytes())
                .setIdentity(self.serialized())
                .setTlsCertHash(kind.tlsHash)
                .setProbe(kind.probe);
        return signing.sign(GossipMessage.newBuilder()
                .setTag(GossipMessage.Tag.EMPTY)
                .setConn(extensions ? Capability.mark(conn) : conn)
                .build());
    }
}
