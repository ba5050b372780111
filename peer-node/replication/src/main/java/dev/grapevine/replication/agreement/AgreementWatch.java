package dev.grapevine.replication.agreement;

import static dev.grapevine.proto.metrics.LedgerMetrics.LEDGER_AGREED_HEIGHT;
import static dev.grapevine.proto.metrics.LedgerMetrics.LEDGER_FORKED;
import static dev.grapevine.proto.metrics.LedgerMetrics.LEDGER_ORGANISATION_DIFFERS;
import static dev.grapevine.proto.metrics.LedgerMetrics.LEDGER_PEER_VERDICT_DIFFERENCES;

import dev.grapevine.base.BoundedMap;
import dev.grapevine.base.settings.LedgerKeys;
import dev.grapevine.base.time.PeriodicTasks;
import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.admin.ChannelAgreement;
import dev.grapevine.proto.admin.OrganisationAgreement;
import dev.grapevine.replication.agreement.PeerComparison.Match;
import dev.grapevine.replication.agreement.PeerComparison.Notes;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Regularly compares a channel's validation results with one peer of each organisation, and reports the outcome. Each organisation has its own
 * schedule, so a slow or silent peer delays no other organisation.
 *
 * <p>After a start, takeover or join, the first comparison is within seconds, and the next ones follow after 10 s, 30
 * s, 90 s and 270 s. A new difference starts a comparison with all organisations at once, and so does a block on which Fabric's releases disagree. If a peer differs, lags or
 * does not respond within 20 s, its organisation is compared again after at most a minute. While either peer is
 * catching up, a comparison waits for up to a minute.
 */
public final class AgreementWatch {
    private static final Logger LOG = LoggerFactory.getLogger(AgreementWatch.class);
    private static final Duration LONGEST_TICK = Duration.ofSeconds(5);
    /** The pause after a comparison that has shown a difference or nothing new. */
    private static final Duration RETRY = Duration.ofMinutes(1);
    /** The usual pause. It grows with the number of organisations, so that a channel costs at most a block each minute. */
    private static final int PERIOD_MINUTES = 10;

    private static final int STARTS_PER_TICK = 4;
    /** The number of ticks after which the disputed blocks are read again, to notice that the ledger has been repaired. */
    private static final int REVIEW_TICKS = 5;

    private static final int REMEMBERED_PEERS = 1000;

    private final AgreementPorts ports;
    private final DisagreementFile file;
    private final Duration tick;
    private final BlockResults results;
    private final Disagreements disagreements;
    private final PeriodicTasks periodic;
    private final Map<MspId, OrganisationRecord> organisations = new TreeMap<>();
    private final Map<PkiId, Notes> notes = BoundedMap.ofLastUsed(REMEMBERED_PEERS);
    /** The disputed blocks that a rebuild or rollback has taken away, until their new result has been read. */
    private final Set<Long> revalidating = new HashSet<>();

    private long turns;
    private long ticks;
    private long lastHeight;
    private long lastDisputed = -1;
    private int reviewing;
    private boolean forked;

    /**
     * Creates a watch that does nothing before {@link #start}.
     *
     * @param heightInterval how often peers announce their heights; looking for peers more often would find nothing new
     */
    public AgreementWatch(AgreementPorts ports, DisagreementFile file, Duration heightInterval) {
        this.ports = ports;
        this.file = file;
        this.tick = heightInterval.compareTo(LONGEST_TICK) < 0 ? heightInterval : LONGEST_TICK;
        this.results = new BlockResults(ports);
        this.disagreements = new Disagreements(ports.ownOrganisation(), file.stored());
        this.periodic = new PeriodicTasks(ports.scheduler());
    }

    public void start() {
        tick();
        periodic.every(tick, this::tick);
    }

    public void stop() {
        periodic.stop();
        results.stop();
        organisations.keySet().forEach(this::clearGauges);
        forkGauge().set(0);
    }

    /** Handles a state message if it responds to a comparison, and returns whether it did. The others belong to state transfer. */
    public boolean handle(PkiId sender, GossipMessage message) {
        return results.handle(sender, message);
    }

    private void tick() {
        followConfiguration();
        if (results.height() < lastHeight) {
            ownResultsChanged();
        }
        lastHeight = results.height();
        followReleaseDisputes();
        reviewDisputedBlocks();
        startComparisons();
        file.save(disagreements.stored(), ports.workers());
        if (!disagreements.all().isEmpty()) {
            // A growing or falling height decides whether they count.
            publish();
        }
    }

    /** A peer that follows another release of Fabric than its channel has forked at such a block. */
    private void followReleaseDisputes() {
        Long newest = ports.ledger().disputedBlocks().lower(results.height());
        if (newest != null && newest != lastDisputed) {
            lastDisputed = newest;
            organisations.values().forEach(organisation -> organisation.hurry(now()));
        }
    }

    /** Returns the sentences that name the key, if a disagreement may have begun at a block on which Fabric's releases disagree. */
    private String releaseRemedy(Disagreement entry) {
        Long block = ports.ledger().disputedBlocks().floor(entry.block());
        return block == null || (entry.first() && block != entry.block())
                ? ""
                : ". Fabric's releases disagree on block " + block + ". If the Go peers run another release than "
                        + LedgerKeys.FABRIC_RELEASE
                        + " names, correct that key, restart this peer, and run 'grapevine ledger rebuild -c "
                        + ports.channel() + " --from " + block + " --apply-release'";
    }

    private void followConfiguration() {
        Set<MspId> configured = ports.organisations().get();
        if (configured.equals(organisations.keySet())) {
            return;
        }
        configured.forEach(id -> organisations.computeIfAbsent(id, absent -> new OrganisationRecord(id, now())));
        organisations.keySet().stream().filter(id -> !configured.contains(id)).forEach(this::clearGauges);
        organisations.keySet().retainAll(configured);
        disagreements.all().stream()
                .map(Disagreement::witness)
                .filter(witness -> !configured.contains(witness.organisation()))
                .forEach(witness ->
                        ports.meters().remove("channel", ports.channel().name(), "peer", witness.name()));
        disagreements.removeIf(entry -> !configured.contains(entry.witness().organisation()));
        publish();
    }

    private void ownResultsChanged() {
        for (OrganisationRecord organisation : organisations.values()) {
            organisation.forgetMatches();
            organisation.hurry(now());
        }
        publish();
    }

    private void reviewDisputedBlocks() {
        boolean all = ticks++ % REVIEW_TICKS == 0;
        List<Long> disputed =
                disagreements.all().stream().map(Disagreement::block).distinct().toList();
        disputed.stream().filter(block -> block >= results.height()).forEach(revalidating::add);
        revalidating.removeIf(
                block -> !disputed.contains(block) || block < ports.ledger().first());
        if (reviewing == 0) {
            disputed.stream()
                    .filter(block -> results.has(block) && (all || revalidating.contains(block)))
                    .forEach(this::review);
        }
    }

    /** Needs no other peer, so that a repaired peer becomes ready even if the peers that disagreed are unreachable. */
    private void review(long block) {
        reviewing++;
        results.own(block, read -> {
            reviewing--;
            read.ifPresent(own -> {
                revalidating.remove(block);
                if (disagreements.review(own)) {
                    ownResultsChanged();
                }
            });
        });
    }

    private void startComparisons() {
        List<OrganisationRecord> due = organisations.values().stream()
                .filter(organisation -> organisation.isDue(now()))
                .sorted(Comparator.comparingLong(OrganisationRecord::comparisons)
                        .thenComparing(organisation -> !organisation.id().equals(ports.ownOrganisation())))
                .toList();
        if (due.isEmpty()) {
            return;
        }
        Map<MspId, List<ChannelPeer>> peers = ports.peers().get().stream()
                .filter(peer -> newestCommon(peer) >= 0 && !notesOf(peer).busy)
                .collect(Collectors.groupingBy(ChannelPeer::organisation));
        due.stream()
                .filter(organisation -> peers.containsKey(organisation.id()))
                .limit(STARTS_PER_TICK)
                .forEach(organisation ->
                        compare(organisation, choose(organisation, peers.getOrDefault(organisation.id(), List.of()))));
    }

    /** The newest block that both peers claim to have; negative if there is none. Announced numbers are unsigned. */
    private long newestCommon(ChannelPeer peer) {
        long height = results.height();
        long newest = (Long.compareUnsigned(peer.ledgerHeight(), height) < 0 ? peer.ledgerHeight() : height) - 1;
        return results.has(newest) && Long.compareUnsigned(peer.firstBlock(), newest) <= 0 ? newest : -1;
    }

    /** The peers take turns, so that none can speak for its organisation alone. Those that disagree get every second turn. */
    private ChannelPeer choose(OrganisationRecord organisation, List<ChannelPeer> peers) {
        boolean again = organisation.comparisons() % 2 == 0;
        return peers.stream()
                .min(Comparator.comparing((ChannelPeer peer) ->
                                !(again && disagreements.of(peer.pkiId()).isPresent()))
                        .thenComparingLong(peer -> notesOf(peer).turn)
                        .thenComparingLong(peer -> -newestCommon(peer)))
                .orElseThrow();
    }

    private Notes notesOf(ChannelPeer peer) {
        return notes.computeIfAbsent(peer.pkiId(), id -> new Notes());
    }

    private void compare(OrganisationRecord organisation, ChannelPeer peer) {
        Notes known = notesOf(peer);
        known.turn = ++turns;
        known.first = Math.max(known.first, peer.firstBlock());
        Witness witness = Witness.of(peer);
        Optional<Disagreement> before = disagreements.of(witness.id());
        known.busy = true;
        organisation.begin(now(), RETRY);
        new PeerComparison(ports, results, disagreements, witness, known, newestCommon(peer), match -> {
                    known.busy = false;
                    compared(organisation, witness, before, match);
                })
                .start();
    }

    private void compared(
            OrganisationRecord organisation, Witness witness, Optional<Disagreement> before, Optional<Match> match) {
        // The organisation may have been removed from the channel during the comparison.
        disagreements.removeIf(
                entry -> !organisations.containsKey(entry.witness().organisation()));
        Duration period = Duration.ofMinutes(Math.max(PERIOD_MINUTES, organisations.size()));
        boolean current = match.map(organisation::add).orElse(false);
        match.ifPresent(equal -> disagreements.agreed(organisation.id(), equal.block()));
        Optional<Disagreement> after = disagreements.of(witness.id());
        after.ifPresent(this::count);
        if (after.isPresent() && !after.equals(before)) {
            LOG.warn(
                    "Validation results differ from another peer's: channel={} peer={} {}",
                    ports.channel(),
                    witness.name(),
                    after.get().description());
            organisation.forgetMatches();
            if (organisation.raiseAlarm(now(), period)) {
                organisations.values().forEach(other -> other.hurry(now()));
            }
        } else if (after.isEmpty() && before.isPresent()) {
            LOG.info("Validation results no longer differ: channel={} peer={}", ports.channel(), witness.name());
        }
        boolean settled = current && disagreements.of(organisation.id()).isEmpty();
        organisation.end(now(), settled ? period : RETRY);
        publish();
    }

    private void count(Disagreement entry) {
        LEDGER_PEER_VERDICT_DIFFERENCES
                .in(ports.meters(), ports.channel().name(), entry.witness().name())
                .increment();
    }

    /** A disagreement about a block that is being validated again, after a rollback or in a rebuild, does not count meanwhile. */
    private Stream<Disagreement> counting(List<Disagreement> entries) {
        return entries.stream()
                .filter(entry -> entry.block() < results.height() && !revalidating.contains(entry.block()))
                .sorted(Comparator.comparing((Disagreement entry) -> !disagreements.isConfirmed(entry))
                        .thenComparingLong(Disagreement::block)
                        .thenComparing(entry -> !entry.first()));
    }

    /** Says which other organisations agree with each other and not with this peer; empty unless they are at least two, and outnumber its side. */
    public Optional<String> fork() {
        return counting(disagreements.all())
                .flatMap(entry -> disagreements.fork(entry).map(fork -> fork + releaseRemedy(entry)).stream())
                .findFirst();
    }

    /** The outcome for each organisation of the channel. */
    public ChannelAgreement report() {
        return ChannelAgreement.newBuilder()
                .addAllOrganisations(
                        organisations.values().stream().map(this::reportOf).toList())
                .setFork(fork().orElse(""))
                .build();
    }

    private OrganisationAgreement reportOf(OrganisationRecord organisation) {
        Optional<Disagreement> first = firstDisagreement(organisation);
        OrganisationAgreement report = organisation.report(first);
        return first.map(entry -> report.toBuilder()
                        .setDescription(report.getDescription() + releaseRemedy(entry))
                        .build())
                .orElse(report);
    }

    private Optional<Disagreement> firstDisagreement(OrganisationRecord organisation) {
        return counting(disagreements.of(organisation.id())).findFirst();
    }

    private void publish() {
        disagreements.countPresent(ports.present().get(), organisations.keySet());
        ports.onFork().accept(fork().or(disagreements::anyFork));
        file.save(disagreements.stored(), ports.workers());
        for (OrganisationRecord organisation : organisations.values()) {
            boolean differs = firstDisagreement(organisation).isPresent();
            long height = organisation.newest().map(match -> match.block() + 1).orElse(0L);
            setGauges(organisation.id(), differs ? 0 : height, differs);
        }
        Optional<String> fork = fork();
        forkGauge().set(fork.isPresent() ? 1 : 0);
        if (fork.isPresent() && !forked) {
            LOG.error(
                    "Ledger has forked, so this peer is not ready: channel={} reason={}", ports.channel(), fork.get());
        } else if (fork.isEmpty() && forked) {
            LOG.info("Ledger no longer counts as forked: channel={}", ports.channel());
        }
        forked = fork.isPresent();
    }

    private void clearGauges(MspId organisation) {
        setGauges(organisation, 0, false);
        ports.meters().remove("channel", ports.channel().name(), "organisation", organisation.name());
    }

    private void setGauges(MspId organisation, long height, boolean differs) {
        LEDGER_AGREED_HEIGHT
                .in(ports.meters(), ports.channel().name(), organisation.name())
                .set((double) height);
        LEDGER_ORGANISATION_DIFFERS
                .in(ports.meters(), ports.channel().name(), organisation.name())
                .set(differs ? 1 : 0);
    }

    private Meters.Gauge forkGauge() {
        return LEDGER_FORKED.in(ports.meters(), ports.channel().name());
    }

    private long now() {
        return ports.scheduler().nanoTime();
    }
}
