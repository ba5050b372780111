package dev.grapevine.channel;

import com.google.protobuf.ByteString;
import dev.grapevine.channel.store.BlockStore;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.gossip.CountedHold;
import dev.grapevine.gossip.pull.PullItems;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.gossip.Envelope;

/**
 * Pulls the blocks of a channel's window, by the decimal form of their numbers, within our organisation. We pull from Fabric peers only, since
 * Grapevine peers announce their blocks; a peer that pulls is offered the blocks that it may have.
 *
 * <p>Pulled blocks are not forwarded. Only the Grapevine peer with the closest PKI-ID pulls from a given Go peer, every 4 s, or every second
 * while blocks are arriving. The pull also shows which blocks the Go peer lacks. If Go peers may have a block, the Grapevine peer pushes that
 * block after a second. The Go peer must get older blocks by its own state transfer.
 *
 * @param offered how many of the newest blocks are offered to those who pull
 */
record BlockPull(
        ChannelView view,
        StateInfoPublisher own,
        BlockStore store,
        int offered,
        BlockIntake intake,
        MissedBlocks missed)
        implements PullItems {
    private static final int MAX_DIGITS = 20;

    @Override
    public List<RemotePeer> partners() {
        return own.hasLeft()
                ? List.of()
                : missed.lookedAfter().stream().map(NetworkMember::remotePeer).toList();
    }

    @Override
    public List<ByteString> offer(PkiId requester) {
        List<Long> held = store.numbers().stream()
                .filter(number -> view.mayHave(requester, number))
                .toList();
        return held.subList(Math.max(0, held.size() - offered), held.size()).stream()
                .map(BlockPull::id)
                .toList();
    }

    @Override
    public Optional<Envelope> item(ByteString id, PkiId requester) {
        OptionalLong number = number(id);
        return number.isEmpty() || !view.mayHave(requester, number.getAsLong())
                ? Optional.empty()
                : store.get(number.getAsLong()).map(SignedGossipMessage::envelope);
    }

    @Override
    public void heldBy(PkiId partner, List<ByteString> ids) {
        Set<Long> held = ids.stream()
                .map(BlockPull::number)
                .flatMapToLong(OptionalLong::stream)
                .boxed()
                .collect(Collectors.toSet());
        held.stream().filter(store::remembers).max(Long::compareUnsigned).ifPresent(view.goAudience()::gossiped);
        missed.compare(partner, held);
    }

    @Override
    public boolean isWanted(ByteString id) {
        OptionalLong number = number(id);
        return number.isPresent()
                && Long.compareUnsigned(number.getAsLong(), own.height()) >= 0
                && !store.remembers(number.getAsLong());
    }

    @Override
    public Optional<ByteString> idOf(SignedGossipMessage item) {
        return item.message().hasDataMsg()
                ? Optional.of(id(item.message().getDataMsg().getPayload().getSeqNum()))
                : Optional.empty();
    }

    @Override
    public void take(List<SignedGossipMessage> items, ReceivedMessage update) {
        CountedHold holds = CountedHold.on(update);
        for (SignedGossipMessage item : items) {
            holds.add();
            intake.take(item, update.sender(), false, holds::release);
        }
        holds.release();
    }

    private static ByteString id(long number) {
        return ByteString.copyFromUtf8(Long.toUnsignedString(number));
    }

    /** The number an id stands for; empty unless it is decimal without sign and leading zeros. */
    static OptionalLong number(ByteString id) {
        if (id.isEmpty() || id.size() > MAX_DIGITS) {
            return OptionalLong.empty();
        }
        try {
            long number = Long.parseUnsignedLong(id.toStringUtf8());
            return id(number).equals(id) ? OptionalLong.of(number) : OptionalLong.empty();
        } catch (NumberFormatException e) {
            return OptionalLong.empty();
        }
    }
}
