package dev.grapevine.gossip.pull;

import com.google.protobuf.ByteString;
import dev.grapevine.base.BoundedMap;
import dev.grapevine.base.settings.GossipKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.RateLimit;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.metrics.RejectionLog;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.gossip.DataRequest;
import org.hyperledger.fabric.protos.gossip.Envelope;

/**
 * The answering side: a digest for a hello, and an update for a request that follows a digest to the same peer in time. The nonces are
 * repeated but not compared, because a Go peer requests with the nonce of its latest hello, which may have exceeded the rate limit.
 */
final class PullResponder {
    private static final int MAX_OPEN = 10_000;

    /** The hellos of one peer that are answered in the long run, and likewise its requests. */
    private static final int PER_SECOND = 1;

    private static final int AT_ONCE = 10;

    /** Of the items in one update; what does not fit is asked for again. */
    private static final long MAX_UPDATE_BYTES = 64 << 20;

    private final Scheduler scheduler;
    private final SettingValues config;
    private final PullFrames frames;
    private final PullItems items;
    private final RejectionLog rejections;
    private final Consumer<String> useless;
    private final RateLimit hellos;
    private final RateLimit requests;
    private final Map<PkiId, Long> openUntil = BoundedMap.ofLastUsed(MAX_OPEN);

    PullResponder(
            Scheduler scheduler,
            SettingValues config,
            PullFrames frames,
            PullItems items,
            RejectionLog rejections,
            Consumer<String> useless) {
        this.scheduler = scheduler;
        this.config = config;
        this.frames = frames;
        this.items = items;
        this.rejections = rejections;
        this.useless = useless;
        this.hellos = new RateLimit(scheduler, PER_SECOND, AT_ONCE, MAX_OPEN);
        this.requests = new RateLimit(scheduler, PER_SECOND, AT_ONCE, MAX_OPEN);
    }

    void onHello(ReceivedMessage received) {
        PkiId peer = received.sender().pkiId();
        if (!hellos.allows(peer)) {
            useless.accept("too-many-hellos");
            return;
        }
        List<ByteString> offer = items.offer(peer);
        if (offer.isEmpty()) {
            return;
        }
        long nonce = received.message().message().getHello().getNonce();
        openUntil.put(
                peer,
                scheduler.nanoTime() + config.get(GossipKeys.REQUEST_WAIT_TIME).toNanos());
        received.respond(frames.digest(nonce, offer.subList(0, Math.min(offer.size(), PullEngine.MAX_ITEMS))));
    }

    void onRequest(ReceivedMessage received) {
        PkiId peer = received.sender().pkiId();
        DataRequest request = received.message().message().getDataReq();
        Long until = openUntil.get(peer);
        if (until == null || scheduler.nanoTime() > until) {
            rejections.report(
                    peer,
                    new Rejection("unknown-pull-nonce", "the request does not follow a recent digest from this peer"));
            return;
        }
        if (!requests.allows(peer)) {
            useless.accept("too-many-pull-requests");
            return;
        }
        List<Envelope> found = find(request, peer);
        if (!found.isEmpty()) {
            received.respond(frames.update(request.getNonce(), found));
        }
    }

    private List<Envelope> find(DataRequest request, PkiId peer) {
        Set<ByteString> ids = new LinkedHashSet<>();
        request.getDigestsList().stream().limit(PullEngine.MAX_ITEMS).forEach(ids::add);
        List<Envelope> found = new ArrayList<>();
        long room = MAX_UPDATE_BYTES;
        for (ByteString id : ids) {
            Envelope item = items.item(id, peer).orElse(null);
            if (item != null && (found.isEmpty() || item.getSerializedSize() <= room)) {
                room -= item.getSerializedSize();
                found.add(item);
            }
        }
        return found;
    }
}
