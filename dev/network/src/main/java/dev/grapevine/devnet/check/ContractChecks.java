package dev.grapevine.devnet.check;

import dev.grapevine.chaincode.conversation.StreamListener;
import dev.grapevine.chaincode.endorse.Purpose;
import dev.grapevine.chaincode.hosting.ApplicationChaincodes;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.devnet.contract.ContractSpec;
import dev.grapevine.devnet.contract.RunningContract;
import dev.grapevine.devnet.layout.Layout;
import dev.grapevine.devnet.support.Outcomes;
import dev.grapevine.ledger.access.CommittedTransaction;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.peer.ProposalResponse;

/** The checks of one network, which outlive the restarts of its nodes. It is thread-safe. */
public final class ContractChecks {
    private final Layout layout;
    private final Findings findings;
    private final Recorder recorder = new Recorder();
    private final SecondSimulations secondSimulations;

    /** @param threads may be blocked */
    public ContractChecks(Layout layout, Executor threads, Consumer<String> output) {
        this.layout = layout;
        this.findings = new Findings(output);
        this.secondSimulations = new SecondSimulations(recorder, threads);
    }

    /** Returns the listener for the contracts' streams. */
    public StreamListener listener() {
        return recorder;
    }

    /** Has a peer process a proposal, and checks its simulation before the response is returned. */
    public CompletableFuture<ProposalResponse> process(
            ApplicationChaincodes peer, UnpackedProposal proposal, Purpose purpose) {
        Simulation simulation = new Simulation(proposal, findings::add);
        recorder.remember(simulation);
        return peer.process(proposal, purpose).whenComplete((response, failure) -> {
            simulation.end(purpose, response != null && Transcript.isSuccess(response.getResponse()));
            recorder.remember(simulation);
        });
    }

    /** Returns a sentence with the reason why a peer has refused a request, if the contract has then failed without naming that reason. */
    public Optional<String> hiddenRefusal(String transactionId) {
        return recorder.of(transactionId).stream()
                .flatMap(simulation -> simulation.hiddenRefusal().stream())
                .findFirst();
    }

    /** Takes each transaction of a new block once. */
    public void committed(CommittedTransaction transaction, List<RunningContract> contracts) {
        secondSimulations.add(transaction.id(), contracts);
    }

    /** Checks a definition that has come into force. */
    public void deployed(ContractSpec.Definition definition, ChannelId channel) throws IOException {
        List<String> mspIds =
                layout.organisations().stream().map(each -> each.mspId().name()).toList();
        List<String> peers = layout.peers(channel).stream()
                .map(peer -> peer.organisation().mspId().name())
                .toList();
        new DefinitionRules(definition.approval(), channel.name(), mspIds, peers)
                .findings()
                .forEach(findings::add);
    }

    /** Forgets what is known of a contract whose code is replaced, so that a bug that remains is printed again. */
    public void forget(String contract) {
        findings.forget(contract);
        secondSimulations.forget(contract);
    }

    /** Waits for the second simulations of the transactions that have been committed. */
    public void await() throws IOException {
        Outcomes.awaitUnlimited(secondSimulations.done());
    }

    public List<Finding> findings() {
        return findings.all();
    }
}
