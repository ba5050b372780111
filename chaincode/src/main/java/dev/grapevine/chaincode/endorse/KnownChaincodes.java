package dev.grapevine.chaincode.endorse;

import dev.grapevine.chaincode.definition.DefinitionKeys;
import dev.grapevine.chaincode.definition.InvokableChaincode;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.install.InstalledPackages;
import dev.grapevine.chaincode.proposal.EndorsingChannel;
import dev.grapevine.ledger.simulator.Simulator;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;

/** Finds chaincodes for transactions, once for each block: definition and approval take a dozen reads of the state. Safe from any thread. */
final class KnownChaincodes {
    /** The chaincodes that have been found in one revision of the state, with these packages. */
    private record Known(Object revision, List<PackageId> installed, Map<String, InvokableChaincode> byName) {}

    private final String mspId;
    private final InstalledPackages packages;

    /** A channel that has been left takes its entry with it. */
    private final Map<EndorsingChannel, Known> channels = new WeakHashMap<>();

    KnownChaincodes(String mspId, InstalledPackages packages) {
        this.mspId = mspId;
        this.packages = packages;
    }

    /** As {@link InvokableChaincode#find}, with the same record in the transaction's results. */
    InvokableChaincode find(String name, EndorsingChannel channel, Simulator simulator) {
        Known known = known(channel, simulator.moment().revision());
        InvokableChaincode chaincode = known.byName().get(name);
        if (chaincode == null) {
            chaincode = InvokableChaincode.find(name, simulator, channel.name(), mspId, known.installed());
            known.byName().put(name, chaincode);
        } else {
            simulator.read(DefinitionKeys.NAMESPACE, DefinitionKeys.sequence(name));
        }
        return chaincode;
    }

    private synchronized Known known(EndorsingChannel channel, Object revision) {
        List<PackageId> installed = packages.ids();
        Known last = channels.get(channel);
        if (last == null
                || !last.revision().equals(revision)
                || !last.installed().equals(installed)) {
            last = new Known(revision, installed, new ConcurrentHashMap<>());
            channels.put(channel, last);
        }
        return last;
    }
}
