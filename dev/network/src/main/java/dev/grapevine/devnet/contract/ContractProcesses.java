package dev.grapevine.devnet.contract;

import dev.grapevine.base.Printable;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.devnet.layout.OrganisationPeer;
import dev.grapevine.devnet.support.Outcomes;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.hyperledger.fabric.protos.peer.Response;
import org.jspecify.annotations.Nullable;

/**
 * The processes of one build of a contract. Each peer has its own, which exposes a contract that is not deterministic.
 *
 * <p>A restarted Node.js process loads the files as they are now, even if they have just made a reload fail.
 */
final class ContractProcesses {
    /** A transaction in an endless loop must not keep its fix from loading. */
    private static final Duration DRAIN = Duration.ofSeconds(5);

    private static final Duration START_ROUND = Duration.ofSeconds(10);
    private static final int START_ROUNDS = 12;

    private record SpareKey(OrganisationPeer peer, Spare kind) {}

    private final ContractHost host;
    private final ContractSpec spec;
    private final List<String> command;
    private final Optional<List<String>> probeCommand;
    private final Outcomes.Condition edited;
    private final Map<OrganisationPeer, ContractProcess> processes = new ConcurrentHashMap<>();
    private final Map<SpareKey, ContractProcess> spares = new HashMap<>();
    private final Set<ContractProcess> detached = ConcurrentHashMap.newKeySet();
    private volatile boolean mayListen;
    private boolean stopped;

    /**
     * @param mayListen whether the command may run a service
     * @param edited whether a new process would load other code than this build has
     */
    ContractProcesses(
            ContractHost host,
            ContractSpec spec,
            List<String> command,
            boolean mayListen,
            Optional<List<String>> probeCommand,
            Outcomes.Condition edited) {
        this.host = host;
        this.spec = spec;
        this.command = command;
        this.mayListen = mayListen;
        this.probeCommand = probeCommand;
        this.edited = edited;
    }

    /**
     * Starts the processes side by side, and waits until all have connected.
     *
     * @param superseded ends a slow start early, so that code that hangs while it loads can be corrected
     */
    void start(List<OrganisationPeer> peers, Outcomes.Condition superseded) throws IOException {
        CompletableFuture<Void> all =
                streams(peers).exceptionallyComposeAsync(failure -> retryDialling(peers, failure), host.threads());
        for (int round = 1; !Outcomes.holdsWithin(START_ROUND, all::isDone); round++) {
            boolean hasFailed = processes.values().stream().anyMatch(ContractProcess::hasEnded);
            if (superseded.holds()) {
                throw new IOException("the sources have changed again before the contract connected");
            } else if (round == START_ROUNDS || (mayListen && (round == START_ROUNDS / 2 || hasFailed))) {
                // A process that listens at its own address is never reached, and its siblings cannot bind it.
                String reason = "the contract has not connected within " + START_ROUND.toSeconds() * round
                        + " s; it must dial its --peer.address, or serve at its CHAINCODE_SERVER_ADDRESS";
                // A failure starts the retry, whose new processes must not be failed too.
                List.copyOf(processes.values()).forEach(process -> process.failStart(reason));
            } else if (round == 1) {
                host.output().accept(spec.name() + ": waiting for the contract to connect");
            }
        }
        Outcomes.awaitUnlimited(all);
    }

    private CompletableFuture<Void> streams(List<OrganisationPeer> peers) {
        return CompletableFuture.allOf(peers.stream().map(this::stream).toArray(CompletableFuture<?>[]::new));
    }

    /** A contract that can do both may need more for a service than an address, such as its TLS keys. */
    private CompletableFuture<Void> retryDialling(List<OrganisationPeer> peers, Throwable failure) {
        CompletableFuture<Void> failed = CompletableFuture.failedFuture(failure);
        if (!mayListen) {
            return failed;
        }
        mayListen = false;
        return streams(peers).exceptionallyCompose(again -> failed);
    }

    void disconnectStalled() {
        processes.values().forEach(ContractProcess::disconnectIfStalled);
    }

    /** Returns the stream to a peer's process, and starts that process if it does not run. */
    synchronized CompletableFuture<ChaincodeStream> stream(OrganisationPeer peer) {
        ContractProcess current = processes.get(peer);
        if (stopped) {
            return CompletableFuture.failedFuture(new IOException("the contract has been stopped"));
        } else if (current != null && !current.hasEnded()) {
            return current.ready();
        } else if (current != null) {
            current.terminate();
        }
        try {
            ContractProcess next = new ContractProcess(host, spec, command, mayListen, peer);
            processes.put(peer, next);
            return next.ready();
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** See {@link RunningContract#spare}. */
    Optional<ChaincodeStream> spare(ChaincodeStream original, Spare kind) throws IOException {
        Optional<OrganisationPeer> peer = processes.entrySet().stream()
                .filter(process -> process.getValue().has(original))
                .map(Map.Entry::getKey)
                .findFirst();
        Optional<List<String>> spareCommand = kind == Spare.PROBE ? probeCommand : Optional.of(command);
        if (peer.isEmpty() || spareCommand.isEmpty()) {
            return Optional.empty();
        }
        ChaincodeStream stream = Outcomes.await(
                startSpare(new SpareKey(peer.get(), kind), spareCommand.get()), "the contract's spare process");
        return edited.holds() ? Optional.empty() : Optional.of(stream);
    }

    private synchronized CompletableFuture<ChaincodeStream> startSpare(SpareKey key, List<String> spareCommand)
            throws IOException {
        ContractProcess current = spares.get(key);
        if (stopped) {
            throw new IOException("the contract has been stopped");
        } else if (current != null && (!current.hasEnded() || current.ready().isCompletedExceptionally())) {
            // A spare that could not start would fail again for each transaction.
            return current.ready();
        } else if (current != null) {
            current.stop();
        }
        ContractProcess next = new ContractProcess(host.withoutOutput(), spec, spareCommand, mayListen, key.peer());
        spares.put(key, next);
        // A spare that has been disconnected in an endless loop would keep a core busy.
        CompletableFuture<Void> unused = next.ready()
                .whenCompleteAsync((stream, failure) -> reportSpare(key.kind(), next, failure), host.threads())
                .thenCompose(ChaincodeStream::ended)
                .thenRunAsync(next::stop, host.threads());
        return next.ready();
    }

    private synchronized void reportSpare(Spare kind, ContractProcess spare, @Nullable Throwable failure) {
        if (failure != null && !stopped && !spare.wasInterrupted()) {
            host.output()
                    .accept(spec.name()
                            + ": transactions are not simulated "
                            + (kind == Spare.PROBE ? "with another clock" : "a second time")
                            + ", because a further process cannot start: "
                            + Printable.reason(failure));
        }
    }

    /** See {@link RunningContract#callDetached}. */
    Response callDetached(OrganisationPeer peer, UnpackedProposal proposal) throws IOException {
        if (edited.holds()) {
            throw new IOException("the sources have changed since the contract was loaded");
        }
        ContractProcess process = startDetached(peer);
        try {
            return DetachedCall.run(Outcomes.await(process.ready(), "a further process of the contract"), proposal);
        } finally {
            process.stop();
            detached.remove(process);
        }
    }

    private synchronized ContractProcess startDetached(OrganisationPeer peer) throws IOException {
        if (stopped) {
            throw new IOException("the contract has been stopped");
        }
        ContractProcess process = new ContractProcess(host.withoutOutput(), spec, command, mayListen, peer);
        detached.add(process);
        return process;
    }

    /** Gives the transactions in flight some time to finish. */
    void drain() throws IOException {
        Outcomes.holdsWithin(DRAIN, () -> processes.values().stream().allMatch(ContractProcess::isIdle));
    }

    synchronized void stop() {
        stopped = true;
        detached.forEach(ContractProcess::stop);
        processes.values().forEach(ContractProcess::stop);
        spares.values().forEach(ContractProcess::stop);
    }
}
