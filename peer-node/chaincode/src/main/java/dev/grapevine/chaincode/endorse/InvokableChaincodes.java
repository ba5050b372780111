package dev.grapevine.chaincode.endorse;

import dev.grapevine.chaincode.definition.ChaincodeListing;
import dev.grapevine.chaincode.definition.InvokableChaincode;
import dev.grapevine.chaincode.definition.LocalPackages;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.install.InstalledPackages;
import dev.grapevine.chaincode.lifecycle.ChannelDefinitions;
import dev.grapevine.chaincode.proposal.EndorsingChannel;
import dev.grapevine.chaincode.proposal.JoinedChannels;
import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.simulator.LedgerMoment;
import dev.grapevine.ledger.simulator.Simulator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Knows which chaincodes can be invoked on this peer. A definition and its approval take a dozen reads, so the results are cached until the
 * channel's definitions, its approvals or the installed packages change. Safe from any thread.
 */
public final class InvokableChaincodes implements ChannelDefinitions {
    /** Caches the lookups in one revision of a channel's state, for one set of installed packages. */
    private static final class Cache {
        final Object revision;
        final LocalPackages local;
        final Map<String, InvokableChaincode> byName = new ConcurrentHashMap<>();
        volatile @Nullable ChaincodeListing listing;

        Cache(Object revision, LocalPackages local) {
            this.revision = revision;
            this.local = local;
        }
    }

    private final String mspId;
    private final JoinedChannels channels;
    private final InstalledPackages packages;
    private final boolean devMode;

    /** A channel that has been left takes its entry with it. */
    private final Map<EndorsingChannel, Cache> caches = new WeakHashMap<>();

    /** The parameters are those of {@link LocalPackages}. */
    public InvokableChaincodes(String mspId, JoinedChannels channels, InstalledPackages packages, boolean devMode) {
        this.mspId = mspId;
        this.channels = channels;
        this.packages = packages;
        this.devMode = devMode;
    }

    /** As {@link InvokableChaincode#find}, with the same record in the transaction's results. */
    InvokableChaincode find(String name, EndorsingChannel channel, Simulator simulator) {
        Cache cache = cache(channel, simulator.moment().revision());
        InvokableChaincode chaincode = cache.byName.get(name);
        if (chaincode == null) {
            chaincode = InvokableChaincode.find(name, simulator, channel.name(), cache.local);
            cache.byName.put(name, chaincode);
        } else {
            simulator.read(DefinitionKeys.NAMESPACE, DefinitionKeys.sequence(name));
        }
        return chaincode;
    }

    /** The chaincodes of a channel; none while its state is not known, since results on an old state would only fail later. */
    public List<InvokableChaincode> in(EndorsingChannel channel) {
        if (packages.ids().isEmpty() && !devMode) {
            return List.of();
        }
        return listing(channel).invokable();
    }

    /** Returns an empty listing while the channel's state is not known. */
    public ChaincodeListing listing(EndorsingChannel channel) {
        try {
            Cache cache = cache(channel, channel.revision());
            ChaincodeListing listing = cache.listing;
            if (listing == null) {
                try (LedgerMoment moment = channel.moment()) {
                    listing = ChaincodeListing.of(moment, cache.local);
                }
                cache.listing = listing;
            }
            return listing;
        } catch (NoStateException | EndorsementException noState) {
            return ChaincodeListing.EMPTY;
        }
    }

    @Override
    public Map<String, List<InvokableChaincode>> invokable() {
        Map<String, List<InvokableChaincode>> all = new TreeMap<>();
        channels.all().forEach(channel -> all.put(channel.name(), in(channel)));
        return all;
    }

    private synchronized Cache cache(EndorsingChannel channel, Object revision) {
        List<PackageId> installed = packages.ids();
        Cache last = caches.get(channel);
        if (last == null
                || !last.revision.equals(revision)
                || !last.local.installed().equals(installed)) {
            last = new Cache(revision, new LocalPackages(mspId, installed, devMode));
            caches.put(channel, last);
        }
        return last;
    }
}
