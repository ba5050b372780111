package dev.grapevine.devnet.contract;

import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.install.ChaincodePackage;
import dev.grapevine.chaincode.launch.Build;
import dev.grapevine.chaincode.launch.Instance;
import dev.grapevine.chaincode.launch.LaunchException;
import dev.grapevine.chaincode.launch.Launcher;
import dev.grapevine.devnet.layout.OrganisationPeer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Lends one peer the streams of the network's contracts.
 *
 * <p>The contracts dial the network, because Fabric's Go samples cannot run as services. Each peer has its own process, because the shims read
 * their peer's MSP ID from the environment. A Java contract stays outside a test's JVM for the same reason.
 */
public record ContractLauncher(List<RunningContract> contracts, OrganisationPeer peer) implements Launcher {
    @Override
    public CompletableFuture<Optional<Build>> build(ChaincodePackage source) {
        String label = source.label();
        Build build = () -> new Loan(find(label).stream(peer));
        return CompletableFuture.completedFuture(
                source.type().equals(ContractSpec.PACKAGE_TYPE) ? Optional.of(build) : Optional.empty());
    }

    private RunningContract find(String label) throws LaunchException {
        return contracts.stream()
                .filter(contract -> contract.spec().label().equals(label))
                .findFirst()
                .orElseThrow(() -> new LaunchException(
                        "", "the contract " + label + " is from an earlier run; start the network with its directory"));
    }

    private record Loan(CompletableFuture<ChaincodeStream> ready) implements Instance {
        /** The network owns the process, and keeps it for the next package or the peer's next start. */
        @Override
        public CompletableFuture<Void> stop(String reason) {
            return CompletableFuture.completedFuture(null);
        }
    }
}
