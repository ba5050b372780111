package dev.grapevine.peer.replication;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.time.PeriodicTasks;
import dev.grapevine.proto.time.Workers;
import dev.grapevine.state.ChannelPeers;
import dev.grapevine.state.ChannelPeers.Candidate;
import dev.grapevine.state.Ledger;
import dev.grapevine.state.StateContext;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.RemoteStateRequest;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Now and then asks one peer of another organisation for the newest block that both have, and compares its verdict with ours: its commit
 * hash stands for all blocks until there. Nobody signs it, so that a difference is said and counted, and has no other effect. On the
 * loop only.
 */
final class VerdictComparison {
    static final Duration BETWEEN = Duration.ofMinutes(10);
    private static final Logger LOG = LoggerFactory.getLogger(VerdictComparison.class);

    private final StateContext context;
    private final Workers workers;
    private final Ledger ledger;
    private final ChannelPeers peers;
    private final Function<PkiId, String> names;
    private final PeriodicTasks periodic;
    private @Nullable Question open;

    private record Question(long nonce, Candidate peer, Block own) {}

    /** @param names what an operator calls a peer */
    VerdictComparison(
            StateContext context, Workers workers, Ledger ledger, ChannelPeers peers, Function<PkiId, String> names) {
        this.context = context;
        this.workers = workers;
        this.ledger = ledger;
        this.peers = peers;
        this.names = names;
        this.periodic = new PeriodicTasks(context.scheduler());
    }

    void start() {
        periodic.every(BETWEEN, this::choose);
    }

    void stop() {
        periodic.stop();
    }

    private void choose() {
        open = null;
        List<Candidate> others = peers.peers().stream()
                .filter(peer -> !peer.ownOrganisation() && newestOf(peer) >= Math.max(1, ledger.first()))
                .toList();
        if (!others.isEmpty()) {
            Candidate peer = others.get(context.scheduler().random().nextInt(others.size()));
            long number = newestOf(peer);
            ledger.read(number, number, 1, (blocks, failure) -> {
                if (blocks != null && !blocks.isEmpty()) {
                    parse(blocks.get(0), own -> ask(peer, own));
                }
            });
        }
    }

    /** Number of the newest block that a peer has and we have, too; negative if there is none. */
    private long newestOf(Candidate peer) {
        long newest = Math.min(peer.height(), ledger.height()) - 1;
        return newest < peer.first() ? -1 : newest;
    }

    /** A block may have megabytes: that is no work for the loop. */
    private void parse(ByteString block, Consumer<Block> next) {
        workers.submit(() -> Block.parseFrom(block), (parsed, failure) -> {
            if (parsed != null) {
                next.accept(parsed);
            }
        });
    }

    private void ask(Candidate peer, Block own) {
        if (ClaimedVerdict.of(own).commitHash().isEmpty()) {
            return;
        }
        long number = own.getHeader().getNumber();
        Question question = new Question(context.scheduler().random().nextLong(), peer, own);
        open = question;
        peers.send(
                SignedGossipMessage.unsigned(GossipMessage.newBuilder()
                        .setNonce(question.nonce())
                        .setChannel(context.channel().bytes())
                        .setTag(GossipMessage.Tag.CHAN_OR_ORG)
                        .setStateRequest(RemoteStateRequest.newBuilder()
                                .setStartSeqNum(number)
                                .setEndSeqNum(number))
                        .build()),
                peer.pkiId());
    }

    /** Takes a message if it is the answer; others are for state transfer. */
    boolean takes(PkiId sender, GossipMessage message) {
        Question question = open;
        if (question == null
                || !message.hasStateResponse()
                || message.getNonce() != question.nonce()
                || !sender.equals(question.peer().pkiId())) {
            return false;
        }
        open = null;
        message.getStateResponse().getPayloadsList().stream()
                .findFirst()
                .ifPresent(payload -> parse(payload.getData(), theirs -> compare(question, theirs)));
        return true;
    }

    private void compare(Question question, Block theirs) {
        Block own = question.own();
        ClaimedVerdict claim = ledger.hasComparableCommitHashes()
                ? ClaimedVerdict.of(theirs)
                : ClaimedVerdict.of(theirs).withoutCommitHash();
        List<String> differences = own.getHeader().equals(theirs.getHeader())
                ? claim.differences(ClaimedVerdict.of(own))
                : List.of("it has a different block with this number");
        if (differences.isEmpty()) {
            return;
        }
        String peer = names.apply(question.peer().pkiId());
        context.meters()
                .counter(
                        "ledger_peer_verdict_differences",
                        "channel",
                        context.channel().name(),
                        "peer",
                        peer)
                .increment();
        LOG.warn(
                "Validation results differ from another organisation's peer: channel={} peer={} block={}"
                        + " differences={}. 'grapevine ledger compare' finds the first block that differs",
                context.channel(),
                peer,
                Long.toUnsignedString(own.getHeader().getNumber()),
                differences);
    }
}
