package dev.grapevine.gossipservice;

import dev.grapevine.base.time.Scheduler;
import dev.grapevine.crypto.BlockVerifier;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.gossipservice.assembly.ChannelParts;
import dev.grapevine.gossipservice.assembly.Replication;
import dev.grapevine.gossipservice.replication.ChannelSettings;
import dev.grapevine.gossipservice.trust.ConfiguredTrust;
import dev.grapevine.node.LoopCalls;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.health.ChannelFault;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Joins and leaves the channels of a {@link GossipService}. That waits for their ledgers, so it runs on control threads. */
final class ServiceChannels implements ChannelParts {
    private static final Logger log = LoggerFactory.getLogger(ServiceChannels.class);
    private static final Duration READ_RETRY = Duration.ofSeconds(5);
    private static final long LAST_CALL_SECONDS = 10;

    /** After a restart, the service meets other organisations before a join supplies their TLS CAs. */
    private static final Duration FIRST_JOIN = Duration.ofSeconds(30);

    private static final Duration HANDSHAKES_IN_FLIGHT = Duration.ofSeconds(3);

    record Joined(ApplicationLedger ledger, CodeStreams codes, Map<ChannelFault, String> faults) {}

    private final Replication replication;
    private final SignatureProvider provider;
    private final Scheduler loop;
    private final Executor control;
    private final Meters meters;
    private final Map<ChannelId, Joined> joined = new ConcurrentSkipListMap<>();

    /** A channel is here from the beginning of its join until the last call of its ledger has returned. */
    private final Map<ChannelId, LedgerCalls> inUse = new ConcurrentHashMap<>();

    /** Fails when the service has stopped waiting for its ledgers. */
    private final CompletableFuture<Void> abandoned = new CompletableFuture<>();

    private boolean closed;
    private boolean hasJoined;

    ServiceChannels(
            Replication replication, SignatureProvider provider, Scheduler loop, Executor control, Meters meters) {
        this.meters = meters;
        this.replication = replication;
        this.provider = provider;
        this.loop = loop;
        this.control = control;
    }

    Verdict<ChannelId> join(Block genesis, BlockLedger ledger) {
        if (!CheckedChain.isIntact(genesis, 0)
                || !genesis.getHeader().getPreviousHash().isEmpty()) {
            return Verdict.rejected(
                    "not-genesis",
                    "this is not a genesis block, which has number 0, no previous hash and the hash of its data");
        }
        return ChannelConfig.ofBlock(genesis, provider)
                .then(ChannelConfig::usable)
                .then(config ->
                        reserve(config.channel()).then(calls -> open(config.channel(), genesis, ledger, calls)));
    }

    private synchronized Verdict<LedgerCalls> reserve(ChannelId channel) {
        if (closed) {
            throw LoopCalls.stopped();
        }
        LedgerCalls calls = new LedgerCalls(control, loop::nanoTime);
        return inUse.putIfAbsent(channel, calls) == null
                ? Verdict.accepted(calls)
                : Verdict.rejected("joined-already", "channel " + channel + " is joined already");
    }

    private Verdict<ChannelId> open(ChannelId channel, Block genesis, BlockLedger ledger, LedgerCalls calls) {
        CheckedChain chain = new CheckedChain(ledger);
        Optional<ChainRepair> repair = ledger instanceof FileLedger files
                ? Optional.of(new ChainRepair(files, genesis, provider))
                : Optional.empty();
        boolean isJoined = false;
        try {
            Verdict<ChannelId> outcome = calls.submit(() -> {
                        if (repair.isPresent()) {
                            repair.get().restoreGenesis();
                        }
                        return chain.open(genesis);
                    })
                    .exceptionally(failure ->
                            Verdict.rejected("no-ledger", "the ledger of " + channel + " cannot be opened: " + failure))
                    .join()
                    .then(tip -> configure(channel, tip)
                            .map(settings -> replicate(
                                    settings,
                                    repair,
                                    new ApplicationLedger(
                                            channel,
                                            chain,
                                            calls,
                                            loop,
                                            tip.last().getHeader()))));
            isJoined = outcome.isAccepted();
            return outcome;
        } finally {
            if (!isJoined) {
                replication.leave(channel);
                inUse.remove(channel);
            }
        }
    }

    /** The last block names the configuration, so its signatures guard against a return to an older one. */
    private Verdict<ChannelSettings> configure(ChannelId channel, CheckedChain.Tip tip) {
        ConfiguredTrust trust = replication.trust();
        return trust.open(channel, tip.configuration().toByteString())
                .then(settings -> trust.config(channel)
                        .filter(config -> tip.last().getHeader().getNumber() != settings.block())
                        .flatMap(config -> BlockVerifier.checkSignatures(config, tip.last()))
                        .map(why -> Verdict.<ChannelSettings>rejected(
                                "no-ledger",
                                "the last block in the ledger of " + channel + " is damaged: " + why.detail()))
                        .orElseGet(() -> Verdict.accepted(settings)));
    }

    private synchronized ChannelId replicate(
            ChannelSettings settings, Optional<ChainRepair> repair, ApplicationLedger ledger) {
        if (closed) {
            throw LoopCalls.stopped();
        }
        Map<ChannelFault, String> faults = new ConcurrentSkipListMap<>();
        CodeStreams codes = new CodeStreams(settings.channel(), replication);
        replication.join(
                settings,
                ledger,
                context -> new BlocksOnlyChannel(
                        context, codes, repair.map(chain -> new BlockRefetch(context, ledger, chain))),
                (fault, detail) -> detail.ifPresentOrElse(text -> faults.put(fault, text), () -> faults.remove(fault)),
                channel -> {});
        replication.transport().excuseUnknownCas(HANDSHAKES_IN_FLIGHT);
        if (!hasJoined) {
            hasJoined = true;
            loop.execute(member().rejoin()::repeat);
        }
        joined.put(settings.channel(), new Joined(ledger, codes, faults));
        return settings.channel();
    }

    Verdict<ChannelId> leave(ChannelId channel) {
        Joined left = joined.remove(channel);
        if (left == null) {
            return Verdict.rejected("not-joined", "channel " + channel + " is not joined");
        }
        try {
            replication.leave(channel);
        } finally {
            CompletableFuture.anyOf(left.ledger().close(), abandoned).join();
        }
        meters.remove("channel", channel.name());
        inUse.remove(channel);
        return Verdict.accepted(channel);
    }

    /** Lets go of all ledgers, after the member has stopped. */
    synchronized void close() {
        closed = true;
        CompletableFuture.allOf(Stream.concat(
                                joined.values().stream()
                                        .map(channel -> channel.ledger().close()),
                                inUse.values().stream().map(LedgerCalls::close))
                        .toArray(CompletableFuture<?>[]::new))
                .orTimeout(LAST_CALL_SECONDS, TimeUnit.SECONDS)
                .exceptionally(late -> {
                    log.warn("A call of the application's ledger has not returned; stopping without it");
                    return null;
                })
                .join();
        abandoned.completeExceptionally(LoopCalls.stopped());
    }

    ApplicationLedger ledger(ChannelId channel) {
        return channel(channel).ledger();
    }

    Joined channel(ChannelId channel) {
        return Optional.ofNullable(joined.get(channel))
                .orElseThrow(() -> new IllegalStateException("channel " + channel + " is not joined"));
    }

    @Override
    public Replication replication() {
        return replication;
    }

    @Override
    public List<ChannelId> channelIds() {
        return List.copyOf(joined.keySet());
    }

    @Override
    public void open() {
        replication.transport().excuseUnknownCas(FIRST_JOIN);
    }

    @Override
    public void begin() {
        loop.execute(replication::watch);
        loop.every(
                READ_RETRY,
                () -> joined.values().forEach(channel -> channel.ledger().retryRead()));
    }

    @Override
    public List<HealthFinding> findings() {
        List<HealthFinding> findings = new ArrayList<>(replication.findings());
        joined.forEach((id, channel) -> {
            channel.faults().forEach((fault, detail) -> findings.add(fault.in(id, detail)));
            channel.ledger().finding().ifPresent(findings::add);
            channel.codes().finding().ifPresent(findings::add);
        });
        inUse.forEach((id, calls) -> {
            calls.slowness()
                    .ifPresent(age -> findings.add(Problem.LEDGER_SLOW.in(
                            id, "has waited " + age.toSeconds() + " seconds for the application's ledger")));
            if (!joined.containsKey(id) && !calls.isClosed()) {
                findings.add(Problem.STARTING.in(id, "is being joined"));
            }
        });
        return findings;
    }
}
