package dev.grapevine.replication.privdata;

import static dev.grapevine.proto.metrics.GossipMetrics.GOSSIP_DROPPED;
import static dev.grapevine.proto.metrics.PrivateDataMetrics.GOSSIP_PRIVDATA_RETRIEVE_DURATION;

import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.ledger.privatedata.PrivateLedger;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.RequestQueue;
import dev.grapevine.proto.SignedGossipMessage;
import java.util.List;
import org.hyperledger.fabric.protos.gossip.PvtDataElement;
import org.hyperledger.fabric.protos.gossip.RemotePvtDataResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers each request for private data once, with the sets that are here and that the requester may have: possibly none.
 *
 * <p>A response has at most 32 MiB of private data or one larger set, and private data and blocks in one response of
 * state transfer have at most 50 MiB. The rest is omitted until it is requested again.
 *
 * <p>The peer serves an uncommitted write set only after catching up with the endorser's ledger height, because a block
 * that the peer still lacks may have removed a member.
 */
final class Responder {
    /** Half of a link's bulk lane. The requester asks again for sets that do not fit. */
    private static final long MAX_BYTES = 32L << 20;

    private static final int MAX_WAITING = 200;

    /** No budget counts the queue, so a larger request counts against its link and does not wait. Only one is served at a time. */
    private static final int MAX_WAITING_BYTES = 1 << 20;

    /** A Go peer's reconciler names the sets of many blocks in one request, and asks again for those that it does not get. */
    private static final int MAX_LOOKUPS = 50_000;

    private final Logger log = LoggerFactory.getLogger(Responder.class);
    private final PrivateDataContext context;
    private final PrivateLedger ledger;
    private final RequestQueue<ReceivedMessage> queue;
    private boolean servesLarge;

    Responder(PrivateDataContext context, PrivateLedger ledger) {
        this.context = context;
        this.ledger = ledger;
        this.queue = new RequestQueue<>(
                MAX_WAITING, this::serve, GOSSIP_DROPPED.in(context.meters(), "private-data-request-superseded"));
    }

    void answer(ReceivedMessage request) {
        if (request.message().size() > MAX_WAITING_BYTES) {
            serveLarge(request);
        } else if (!queue.add(request.sender().pkiId(), request)) {
            context.rejections()
                    .report(
                            request.sender(),
                            new Rejection(
                                    "private-data-requests-full",
                                    MAX_WAITING + " private data requests are already queued"));
        }
    }

    /** An empty response makes the requester ask another peer, or this one later. */
    private void serveLarge(ReceivedMessage request) {
        if (servesLarge) {
            respond(request, List.of(), null);
            return;
        }
        servesLarge = true;
        Runnable release = request.hold();
        serve(request, () -> {
            servesLarge = false;
            release.run();
        });
    }

    private void serve(ReceivedMessage request, Runnable done) {
        long start = context.scheduler().nanoTime();
        context.read(
                ledger,
                () -> ledger.find(
                        request.message().message().getPrivateReq().getDigestsList().stream()
                                .limit(MAX_LOOKUPS)
                                .toList(),
                        policy -> context.satisfies(request.sender().identity(), policy),
                        MAX_BYTES),
                (elements, failure) -> {
                    context.observe(GOSSIP_PRIVDATA_RETRIEVE_DURATION, start);
                    try {
                        respond(request, elements, failure);
                    } finally {
                        done.run();
                    }
                });
    }

    private void respond(
            ReceivedMessage request, @Nullable List<PvtDataElement> elements, @Nullable Throwable failure) {
        if (elements == null) {
            log.warn(
                    "Cannot read private data for a pull request: channel={} peer={}",
                    context.channel(),
                    request.sender(),
                    failure);
        }
        request.respond(SignedGossipMessage.unsigned(
                context.message(request.message().message().getNonce())
                        .setPrivateRes(RemotePvtDataResponse.newBuilder()
                                .addAllElements(elements == null ? List.of() : elements))
                        .build()));
    }
}
