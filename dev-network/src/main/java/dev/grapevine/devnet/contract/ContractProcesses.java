package dev.grapevine.devnet.contract;

import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.devnet.layout.Organisation;
import dev.grapevine.devnet.support.Outcomes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** The processes of one build of a contract. Each organisation has its own, which exposes a contract that is not deterministic. */
final class ContractProcesses {
    /** A transaction in an endless loop must not keep its fix from loading. */
    private static final Duration DRAIN = Duration.ofSeconds(5);

    private final ContractHost host;
    private final ContractSpec spec;
    private final List<String> command;
    private final Map<Organisation, ContractProcess> processes = new ConcurrentHashMap<>();
    private boolean stopped;

    ContractProcesses(ContractHost host, ContractSpec spec, List<String> command) {
        this.host = host;
        this.spec = spec;
        this.command = command;
    }

    /** Starts the processes side by side, and waits until all have connected. */
    void start(List<Organisation> organisations) throws IOException {
        for (CompletableFuture<ChaincodeStream> ready :
                organisations.stream().map(this::stream).toList()) {
            Outcomes.await(
                    ready,
                    "the contract to dial its --peer.address; a contract that only listens needs 'grapevine chaincode deploy'");
        }
    }

    /** Returns the stream to an organisation's process, and starts that process if it does not run. */
    synchronized CompletableFuture<ChaincodeStream> stream(Organisation organisation) {
        ContractProcess current = processes.get(organisation);
        if (stopped) {
            return CompletableFuture.failedFuture(new IOException("the contract has been stopped"));
        } else if (current != null && !current.hasEnded()) {
            return current.ready();
        } else if (current != null) {
            current.terminate();
        }
        try {
            ContractProcess next = new ContractProcess(host, spec, command, organisation);
            processes.put(organisation, next);
            return next.ready();
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Gives the transactions in flight some time to finish. */
    void drain() throws IOException {
        Outcomes.holdsWithin(DRAIN, () -> processes.values().stream().allMatch(ContractProcess::isIdle));
    }

    synchronized void stop() {
        stopped = true;
        processes.values().forEach(ContractProcess::stop);
    }
}
