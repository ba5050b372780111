package dev.grapevine.gossipservice;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.gossipservice.replication.ChannelContext;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.RemoteStateRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Requests a damaged block from one peer after the other, with Fabric's state requests. It runs on the event loop. */
final class BlockRefetch {
    private static final Logger log = LoggerFactory.getLogger(BlockRefetch.class);
    private static final Duration LOOK = Duration.ofSeconds(1);
    private static final Duration RESPONSE_TIME = Duration.ofSeconds(5);

    private final ChannelContext channel;
    private final ApplicationLedger ledger;
    private final ChainRepair repair;
    private final Alarm alarm;
    private final long nonce;

    /** The peers that owe a response, with the requested block. A late response still counts. */
    private final Map<PkiId, Long> requested = new HashMap<>();

    private int turn;
    private boolean busy;
    private boolean stopped;

    BlockRefetch(ChannelContext channel, ApplicationLedger ledger, ChainRepair repair) {
        this.channel = channel;
        this.ledger = ledger;
        this.repair = repair;
        this.alarm = new Alarm(channel.ports().scheduler());
        this.nonce = channel.ports().scheduler().random().nextLong();
    }

    void look() {
        alarm.set(LOOK, this::look);
        ledger.unreadableBlock().ifPresent(this::examine);
    }

    void stop() {
        stopped = true;
        alarm.cancel();
    }

    private void examine(long number) {
        call(() -> repair.firstNeeded(number), needed -> needed.ifPresentOrElse(this::request, ledger::retryRead));
    }

    private void request(long number) {
        List<PkiId> holders = channel.gossip().peersAbove(number).stream()
                .filter(peer -> peer.firstBlock() <= number)
                .map(ChannelPeer::pkiId)
                .sorted()
                .toList();
        if (holders.isEmpty()) {
            return;
        }
        PkiId peer = holders.get(Math.floorMod(turn++, holders.size()));
        requested.keySet().retainAll(holders);
        requested.put(peer, number);
        GossipMessage request = GossipMessage.newBuilder()
                .setNonce(nonce)
                .setChannel(channel.gossip().id().bytes())
                .setTag(GossipMessage.Tag.CHAN_OR_ORG)
                .setStateRequest(
                        RemoteStateRequest.newBuilder().setStartSeqNum(number).setEndSeqNum(number))
                .build();
        channel.gossip().send(SignedGossipMessage.unsigned(request), peer);
        alarm.set(RESPONSE_TIME, this::look);
    }

    /** Takes a message if it responds to one of these requests, and returns whether it did. */
    boolean handle(PkiId sender, GossipMessage message) {
        if (!message.hasStateResponse() || message.getNonce() != nonce) {
            return false;
        }
        Long number = requested.remove(sender);
        if (number != null) {
            message.getStateResponse().getPayloadsList().stream()
                    .filter(payload -> payload.getSeqNum() == number)
                    .findFirst()
                    .ifPresent(payload -> offer(sender, number, payload.getData()));
        }
        return true;
    }

    private void offer(PkiId sender, long number, ByteString block) {
        call(() -> repair.offer(number, block), fault -> {
            if (fault.isPresent()) {
                channel.ports().rejections().report(sender, fault.get());
            } else {
                // Damage often spans several blocks, and the same peer will have the next.
                turn--;
                examine(number + 1);
            }
        });
    }

    /** Skips the work while the ledger is busy with earlier work, because the next look repeats it. */
    private <T> void call(Callable<T> work, Consumer<T> done) {
        if (busy) {
            return;
        }
        busy = true;
        ledger.call(work, (result, failure) -> {
            busy = false;
            if (stopped) {
                return;
            }
            if (result == null) {
                log.warn(
                        "Cannot repair a damaged block: channel={} reason={}",
                        channel.gossip().id(),
                        String.valueOf(failure));
                alarm.set(RESPONSE_TIME, this::look);
            } else {
                done.accept(result);
            }
        });
    }
}
