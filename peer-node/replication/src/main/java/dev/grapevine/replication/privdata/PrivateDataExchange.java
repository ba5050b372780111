package dev.grapevine.replication.privdata;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.gossipservice.privdata.ChannelMembers;
import dev.grapevine.ledger.privatedata.MissingSet;
import dev.grapevine.ledger.privatedata.PrivateDataListener;
import dev.grapevine.ledger.privatedata.PrivateLedger;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.admin.MissingCollection;
import dev.grapevine.proto.admin.MissingPrivateData;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One channel's private data among peers: keeps the sets that endorsers push, fetches the missing ones, and gives sets to the peers that may
 * have them. On the loop only.
 */
public final class PrivateDataExchange {
    private final PrivateDataContext context;
    private final PrivateLedger ledger;
    private final ChannelMembers members;
    private final PushIntake pushes;
    private final Responder responder;
    private final Distribution distribution;
    private final Fetcher fetcher;
    private final MissingReport report;

    public PrivateDataExchange(
            PrivateDataContext context, SettingValues config, PrivateLedger ledger, ChannelMembers members) {
        this.context = context;
        this.ledger = ledger;
        this.members = members;
        this.pushes = new PushIntake(context, ledger, new Relay(context, members));
        this.responder = new Responder(context, ledger);
        this.distribution = new Distribution(context, config, ledger, members);
        this.fetcher = new Fetcher(context, config, ledger, members);
        this.report = new MissingReport(context, ledger, fetcher.wants());
    }

    /** Begins to ask for the sets that are missing. */
    public void start() {
        Runnable unused = ledger.listen(new PrivateDataListener() {
            @Override
            public void missing(List<MissingSet> sets) {
                changed(() -> fetcher.missing(sets));
            }

            @Override
            public void arrived(SetId set, List<ByteString> keys) {
                changed(() -> fetcher.arrived(set));
            }

            @Override
            public void listChanged() {
                changed(fetcher::listChanged);
            }
        });
        fetcher.listChanged();
        report.updateSoon();
    }

    /** The ledger reports changes to its missing sets on its own threads. */
    private void changed(Runnable change) {
        context.scheduler().execute(() -> {
            change.run();
            report.updateSoon();
        });
    }

    public void stop() {
        fetcher.stop();
        report.stop();
    }

    /**
     * Stores the private write sets of a transaction that this peer endorses, here and on as many other members as their collections demand.
     *
     * @param done told when all copies exist, or why they cannot be made
     */
    public void endorsed(List<PrivateWriteSet> sets, Consumer<Optional<Rejection>> done) {
        distribution.distribute(sets, done);
    }

    /** Handles a message about private data from a peer that may read the channel. */
    public void handle(ReceivedMessage received) {
        switch (received.message().type()) {
            case PRIVATE_DATA -> pushes.take(received);
            case PRIVATEREQ -> responder.answer(received);
            default -> fetcher.answered(received);
        }
        fetcher.heardFrom(received.sender().pkiId());
    }

    /** A block has been verified: asking for its sets begins. */
    public void verified(VerifiedBlock block) {
        fetcher.verified(block, List.of(), ByteString.EMPTY);
    }

    /** A block that a peer has sent with private data has been verified. */
    public void verified(VerifiedBlock block, List<ByteString> attached, PkiId sender) {
        fetcher.verified(block, attached, sender.bytes());
    }

    /** A block has been committed. */
    public void committed(long block) {
        fetcher.committed(block);
    }

    /** The channel has a new configuration, by which membership is judged anew. */
    public void configurationApplied() {
        fetcher.configurationApplied();
    }

    /**
     * Reads the private data to send with consecutive blocks to a peer.
     *
     * @param done told the field {@code private_data} of each block; no fields at all if they cannot be read, since the peer can ask for the sets
     */
    public void attachments(PkiId peer, long first, int count, long maxBytes, Consumer<List<List<ByteString>>> done) {
        ByteString identity = members.identity(peer).orElse(ByteString.EMPTY);
        context.read(
                ledger,
                () -> ledger.attachments(first, count, policy -> context.satisfies(identity, policy), maxBytes),
                (fields, failure) -> done.accept(fields == null ? List.of() : fields));
    }

    /** The collections that lack sets. */
    public List<MissingCollection> missing() {
        return report.collections();
    }

    /** Lists the collections that lack sets, and the newest missing sets one by one. */
    public void list(int limit, BiConsumer<@Nullable MissingPrivateData, @Nullable Throwable> done) {
        context.read(
                ledger,
                () -> ledger.missing(null, limit),
                (sets, failure) -> done.accept(
                        sets == null
                                ? null
                                : MissingPrivateData.newBuilder()
                                        .addAllCollections(missing())
                                        .addAllSets(sets.stream()
                                                .map(report::status)
                                                .toList())
                                        .build(),
                        failure));
    }

    /** Asks for all missing sets now, whatever their clocks say. */
    public void reconcile() {
        fetcher.askNow();
    }
}
