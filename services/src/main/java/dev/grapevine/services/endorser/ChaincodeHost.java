package dev.grapevine.services.endorser;

import dev.grapevine.chaincode.conversation.Invocation;
import dev.grapevine.chaincode.endorse.EndorserMetrics;
import dev.grapevine.crypto.SigningIdentity;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.node.NodeResources;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import org.hyperledger.fabric.protos.gossip.Chaincode;

/**
 * What chaincodes need of the peer that hosts them.
 *
 * @param self signs endorsements
 * @param folder where installed packages are kept
 * @param limits the settings that show in results
 * @param executeTimeout how long a chaincode may take for a transaction
 * @param startTimeout how long a chaincode may take to register
 * @param privateData keeps and distributes what a transaction has written privately; fails if too few peers have taken the data
 * @param announcer tells other peers which chaincodes run here in a channel
 */
public record ChaincodeHost(
        SigningIdentity self,
        Path folder,
        Invocation.Limits limits,
        Duration executeTimeout,
        Duration startTimeout,
        NodeResources resources,
        Meters meters,
        EndorserMetrics metrics,
        BiFunction<ChannelId, List<PrivateWriteSet>, CompletableFuture<Void>> privateData,
        BiConsumer<ChannelId, List<Chaincode>> announcer) {}
