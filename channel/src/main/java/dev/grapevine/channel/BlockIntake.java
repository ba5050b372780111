package dev.grapevine.channel;

import static dev.grapevine.proto.metrics.BlockMetrics.GOSSIP_BLOCKS_RECEIVED;

import com.google.protobuf.ByteString;
import dev.grapevine.channel.spread.BlockName;
import dev.grapevine.channel.spread.BlockSpread;
import dev.grapevine.channel.store.BlockStore;
import dev.grapevine.comm.ConnectionInfo;
import dev.grapevine.crypto.BlockEntrance;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.BlockVerdict;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.discovery.NodePorts;
import dev.grapevine.gossip.GossipNode;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.extension.Route;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The way of a block into the channel, pushed or pulled: form, then the store (has this header been verified before?), then
 * the verification, and only then store, other peers and local delivery.
 */
final class BlockIntake {
    private final GossipNode node;
    private final NodePorts ports;
    private final ChannelId channel;
    private final ChannelView view;
    private final BlockStore store;
    private final BlockEntrance entrance;
    /** The blocks that wait for a configuration; further copies of them are not verified. */
    private final Set<BlockName> held = new HashSet<>();

    private final BlockSpread spread;
    private BiConsumer<VerifiedBlock, PkiId> delivery = (block, from) -> {};
    private boolean stopped;

    /** @param spread spreads blocks where we speak the extensions; elsewhere they are pushed */
    BlockIntake(
            GossipNode node,
            BlockEntrance entrance,
            ChannelId channel,
            ChannelView view,
            BlockStore store,
            BlockSpread spread) {
        this.node = node;
        this.ports = node.ports();
        this.channel = channel;
        this.view = view;
        this.store = store;
        this.entrance = entrance;
        this.spread = spread;
    }

    void deliverTo(BiConsumer<VerifiedBlock, PkiId> receiver) {
        this.delivery = receiver;
    }

    /**
     * Takes a message that should carry a block.
     *
     * @param release lets the link it came on go on; run once, now or when the verification is done
     */
    void take(SignedGossipMessage message, ConnectionInfo from, boolean pushed, Runnable release) {
        String fault = MessageForm.faultOfBlock(message, channel.bytes());
        Optional<ByteString> headerHash = fault == null
                ? BlockHash.ofHeaderIn(
                        message.message().getDataMsg().getPayload().getData())
                : Optional.empty();
        if (headerHash.isEmpty()) {
            ports.reject(from, "malformed-block", fault == null ? "no block header" : fault);
            release.run();
            return;
        }
        ClaimedBlock claim = new ClaimedBlock(message, headerHash.get(), from, pushed, release);
        if (isTooFarAhead(claim)) {
            ports.drop("block-too-far-ahead");
            release.run();
            return;
        }
        if (view.isSpreading()) {
            spread.arriving(claim.name(), from.pkiId(), route(claim));
        }
        if (isWorthVerifying(claim)) {
            verify(claim);
        } else {
            release.run();
        }
    }

    /** Blocks that a Fabric peer pushes are passed on even if they may be too far ahead: nobody else would do it in our place. */
    private boolean isTooFarAhead(ClaimedBlock claim) {
        return view.isSpreading()
                && route(claim) != null
                && spread.refuses(claim.name(), claim.from().pkiId());
    }

    /** The part of the ring that came with a block: it counts only from those with whom we share rings. */
    private @Nullable Route route(ClaimedBlock claim) {
        boolean shared = claim.from().revision() > 0
                && ports.self().mspId().equals(claim.from().mspId());
        return shared ? claim.message().route().orElse(null) : null;
    }

    private boolean isWorthVerifying(ClaimedBlock claim) {
        switch (store.sighting(claim.number(), claim.headerHash())) {
            case CONFLICTING ->
                ports.reject(
                        claim.from(),
                        "conflicting-block",
                        "a different block " + Long.toUnsignedString(claim.number()) + " of " + channel
                                + " has already been verified");
            case SEEN -> takeDuplicate(claim);
            case TOO_OLD -> ports.drop("old-block");
            case NEW -> {
                if (!held.contains(claim.name())) {
                    return true;
                }
                ports.drop("duplicate-block");
            }
        }
        return false;
    }

    /** A copy of a verified block can show that Go peers may have it after all. */
    private void takeDuplicate(ClaimedBlock claim) {
        ports.drop("duplicate-block");
        boolean wasWithheld = !view.goAudience().mayHave(claim.number());
        noteCirculation(claim);
        if (wasWithheld && view.goAudience().mayHave(claim.number())) {
            spread.openToPlain(claim.name(), claim.from().pkiId());
        }
    }

    /** Notes what a copy shows about the Go peers of this organisation: they gossip this block, or are pushed it. */
    private void noteCirculation(ClaimedBlock claim) {
        Route route = route(claim);
        if (route != null) {
            view.goAudience().instructed(claim.number(), route);
        } else if (claim.from().revision() == 0
                && ports.isOwnOrganisation(claim.from().pkiId())) {
            view.goAudience().gossiped(claim.number());
        }
    }

    private void verify(ClaimedBlock claim) {
        boolean[] waited = {false};
        Runnable whenHeld = () -> {
            waited[0] = true;
            held.add(claim.name());
            claim.release().run();
        };
        entrance.verifyGossiped(claim.number(), claim.bytes(), whenHeld, verdict -> {
            if (waited[0]) {
                held.remove(claim.name());
            } else {
                claim.release().run();
            }
            judged(claim, verdict);
        });
    }

    private void judged(ClaimedBlock claim, BlockVerdict verdict) {
        if (verdict instanceof BlockVerdict.Verified verified) {
            take(claim, verified.block());
        } else if (verdict instanceof BlockVerdict.Refused refused) {
            ports.reject(claim.from(), refused.why().reason(), refused.why().detail());
            if (view.isSpreading()) {
                spread.refused(claim.name(), claim.from().pkiId());
            }
        } else if (verdict instanceof BlockVerdict.Premature) {
            ports.drop("premature-block");
        } else {
            ports.drop("verification-failed");
        }
    }

    private void take(ClaimedBlock claim, VerifiedBlock block) {
        SignedGossipMessage kept = BlockMessage.forwardable(claim.message(), block);
        if (!store.add(block.number(), block.headerHash(), kept)) {
            takeDuplicate(claim);
            return;
        }
        noteCirculation(claim);
        GOSSIP_BLOCKS_RECEIVED
                .in(ports.meters(), claim.pushed() ? "push" : "pull")
                .increment();
        if (view.isSpreading()) {
            spread.verified(claim.name(), kept.size(), claim.from().pkiId(), route(claim), claim.pushed());
        } else if (claim.pushed()) {
            node.push(kept, claim.from().pkiId());
        }
        delivery.accept(block, claim.from().pkiId());
        entrance.addGossiped(block, claim.from().pkiId());
    }

    /**
     * Spreads a block that an ordering service gave us, and holds it for the pull of a peer that is down. The only peer of an organisation
     * saves that memory, and a new peer gets its blocks from the ledger.
     */
    void gossip(VerifiedBlock block) {
        if (view.hasAlwaysBeenAlone()) {
            store.remember(block.number(), block.headerHash());
            return;
        }
        SignedGossipMessage message = BlockMessage.of(block);
        if (view.isSpreading() && !view.zones().own().capable().isEmpty()) {
            ports.comm().compress(message, compressed -> gossip(block, compressed));
        } else {
            gossip(block, message);
        }
    }

    /** Spreads no block whose compression ends after this. */
    void stop() {
        stopped = true;
    }

    private void gossip(VerifiedBlock block, SignedGossipMessage message) {
        if (stopped
                || !store.add(block.number(), block.headerHash(), message)
                || view.ownOrganisation().all().isEmpty()) {
            return;
        }
        if (view.isSpreading()) {
            spread.ordered(new BlockName(block.number(), block.headerHash()), message.size());
        } else {
            node.push(message, null);
        }
    }
}
