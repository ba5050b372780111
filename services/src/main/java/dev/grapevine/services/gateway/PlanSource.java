package dev.grapevine.services.gateway;

import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Verdict;
import org.hyperledger.fabric.protos.discovery.EndorsementDescriptor;
import org.hyperledger.fabric.protos.peer.ChaincodeInterest;

/** Tells which peers can endorse a transaction together. Safe from any thread but the node's loop, for which it may wait. */
@FunctionalInterface
public interface PlanSource {
    /** The combinations of peers that satisfy all policies of a transaction, or why there is none. */
    Verdict<EndorsementDescriptor> plan(ChannelId channel, ChaincodeInterest interest);
}
