package dev.grapevine.services.endorser;

import dev.grapevine.chaincode.definition.DefinitionKeys;
import dev.grapevine.chaincode.definition.InvokableChaincode;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.install.InstalledPackages;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.simulator.LedgerMoment;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.ServedChannels;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.gossip.Chaincode;

/** Knows which chaincodes can be invoked on this peer, and looks at a channel's state at most once for each block. Safe from any thread. */
final class InvokableChaincodes {
    /** Every peer of Fabric announces {@code _lifecycle} so. */
    private static final Chaincode LIFECYCLE = Chaincode.newBuilder()
            .setName(DefinitionKeys.LIFECYCLE)
            .setVersion("1")
            .build();

    /** The chaincodes of a channel, also as state info has them: each with its sequence as version, then {@code _lifecycle}. */
    private record Listed(List<InvokableChaincode> chaincodes, List<Chaincode> announcement) {
        static final Listed NONE = of(List.of());

        static Listed of(List<InvokableChaincode> chaincodes) {
            Stream<Chaincode> announced = chaincodes.stream()
                    .map(chaincode -> Chaincode.newBuilder()
                            .setName(chaincode.name())
                            .setVersion(Long.toString(chaincode.sequence()))
                            .build());
            return new Listed(
                    chaincodes, Stream.concat(announced, Stream.of(LIFECYCLE)).toList());
        }
    }

    private record Known(Object revision, List<PackageId> packages, Listed listed) {}

    private final ServedChannels channels;
    private final InstalledPackages packages;
    private final String mspId;
    private final Map<ChannelId, Known> known = new ConcurrentHashMap<>();

    InvokableChaincodes(ServedChannels channels, InstalledPackages packages, String mspId) {
        this.channels = channels;
        this.packages = packages;
        this.mspId = mspId;
    }

    /** By the names of all open channels. */
    Map<String, List<InvokableChaincode>> all() {
        List<ChannelId> open = channels.names();
        known.keySet().retainAll(Set.copyOf(open));
        return open.stream().collect(Collectors.toMap(ChannelId::name, this::in));
    }

    /** The chaincodes of a channel; none while the channel's state is not known, since results on an old state would only fail later. */
    List<InvokableChaincode> in(ChannelId id) {
        return list(id).chaincodes();
    }

    /** The same chaincodes as other peers are told of them. */
    List<Chaincode> announcement(ChannelId id) {
        return list(id).announcement();
    }

    private Listed list(ChannelId id) {
        Optional<ServedChannel> channel = channels.find(id);
        List<PackageId> installed = packages.ids();
        if (channel.isEmpty() || installed.isEmpty()) {
            return Listed.NONE;
        }
        try {
            Object revision = channel.get().state().revision();
            Known last = known.get(id);
            if (last == null
                    || !last.revision().equals(revision)
                    || !last.packages().equals(installed)) {
                try (LedgerMoment moment = channel.get().moment()) {
                    last = new Known(revision, installed, Listed.of(InvokableChaincode.all(moment, mspId, installed)));
                }
                known.put(id, last);
            }
            return last.listed();
        } catch (IllegalStateException | EndorsementException noState) {
            return Listed.NONE;
        }
    }
}
