package dev.grapevine.services.gateway.ordering;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.VisiblePeer;
import dev.grapevine.services.VisiblePeers;
import dev.grapevine.services.gateway.failover.RemoteNode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Finds the peers that may relay this peer's submissions. Safe from any thread. */
final class Siblings {
    private final VisiblePeers peers;
    private final SigningIdentity self;
    private final Map<String, ByteString> signatures = new ConcurrentHashMap<>();

    Siblings(VisiblePeers peers, SigningIdentity self) {
        this.peers = peers;
        this.self = self;
    }

    /** Never fails. A peer that is stopping has no siblings. */
    CompletableFuture<List<Sibling>> in(ServedChannel channel) {
        return credential(channel.name())
                .thenCompose(credential -> peers.inChannel(channel.id())
                        .thenApply(visible -> visible.stream()
                                .filter(this::isSibling)
                                .map(peer -> new Sibling(RemoteNode.of(peer, channel.config()), credential))
                                .toList()))
                .exceptionally(stopping -> List.of());
    }

    private boolean isSibling(VisiblePeer peer) {
        return peer.organisation().equals(self.mspId())
                && !peer.pkiId().equals(self.pkiId())
                && !peer.address().isEmpty();
    }

    /** Without a signature, as while an HSM is down, siblings do not reveal their routes but still relay. */
    private CompletableFuture<SignedData> credential(String channel) {
        ByteString text = RelayProtocol.signedText(channel);
        ByteString known = signatures.get(channel);
        CompletableFuture<ByteString> signature = known != null
                ? CompletableFuture.completedFuture(known)
                : self.signAsync(text).thenApply(made -> signatures.computeIfAbsent(channel, first -> made));
        return signature
                .exceptionally(failure -> ByteString.EMPTY)
                .thenApply(bytes -> new SignedData(self.serialized(), text, bytes));
    }
}
