package dev.grapevine.chaincode.endorse;

import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.conversation.Deadlines;
import dev.grapevine.chaincode.conversation.Invocation;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.install.InstalledPackages;
import dev.grapevine.chaincode.lifecycle.LifecycleChaincode;
import dev.grapevine.chaincode.proposal.Access;
import dev.grapevine.chaincode.proposal.EndorsingChannel;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.peer.Response;

/**
 * The world as an endorser touches it. Everything is safe from any thread.
 *
 * @param mspId the organisation of this peer
 * @param channels finds a joined channel by its name
 * @param packages installed here
 * @param streams opens the stream to a chaincode, or gives the open one; fails with a {@link
 *     dev.grapevine.ledger.simulator.EndorsementException}
 * @param lifecycle the chaincode that defines others
 * @param others system chaincodes that need no simulator; empty if a proposal is for another chaincode
 * @param deadlines for each chaincode that is called
 * @param lanes makes an executor that runs one task at a time, for one proposal
 */
public record EndorserPorts(
        String mspId,
        Function<String, Optional<? extends EndorsingChannel>> channels,
        Access access,
        InstalledPackages packages,
        Function<PackageId, CompletableFuture<ChaincodeStream>> streams,
        LifecycleChaincode lifecycle,
        Function<UnpackedProposal, Optional<Response>> others,
        Invocation.Limits limits,
        Deadlines deadlines,
        Supplier<Executor> lanes,
        EndorserMetrics metrics) {}
