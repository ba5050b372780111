package dev.grapevine.chaincode.conversation;

import dev.grapevine.chaincode.definition.PackageId;
import java.util.concurrent.CompletableFuture;

/** The streams to a peer's chaincodes. Safe from any thread. */
@FunctionalInterface
public interface ChaincodeStreams {
    /**
     * The stream of a package, whose chaincode is launched first if it is not running.
     *
     * @return fails with an {@link dev.grapevine.ledger.simulator.EndorsementException} that says what to do
     */
    CompletableFuture<ChaincodeStream> open(PackageId id);
}
