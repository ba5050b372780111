package dev.grapevine.chaincode.lifecycle;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.conversation.Protocol;
import dev.grapevine.chaincode.definition.StoredDefinition;
import dev.grapevine.chaincode.install.Installer;
import dev.grapevine.chaincode.proposal.SpooledPackage;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.simulator.Simulator;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.proto.MspId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a call of {@code _lifecycle} works with.
 *
 * @param peer the peer that is called
 * @param channel the configuration of the channel in which it is called; null for the peer as a whole
 * @param simulator what it reads and writes there
 * @param spooled the package of an installation that is too large for the heap
 */
record LifecycleCall(
        Peer peer,
        @Nullable ChannelConfig channel,
        @Nullable Simulator simulator,
        Optional<SpooledPackage> spooled) {
    /**
     * What all calls have in common.
     *
     * @param mspId the organisation of the peer
     * @param protocol whose answers are given where releases differ
     */
    record Peer(String mspId, Protocol protocol, Installer installer, ChannelDefinitions definitions) {}

    Simulator state() {
        if (simulator == null) {
            throw new EndorsementException("no channel is named");
        }
        return simulator;
    }

    /** The organisations that may approve definitions. */
    List<String> organisations() {
        return channel == null
                ? List.of()
                : channel.application().mspIds().values().stream()
                        .map(MspId::name)
                        .toList();
    }

    /** Returns whether the channel has an MSP, which may also be that of an orderer organisation. */
    boolean hasMsp(String mspId) {
        return channel != null && !mspId.isEmpty() && channel.msps().has(new MspId(mspId));
    }

    /** The value of a public record. */
    ByteString get(ByteString key) {
        return state().get(DefinitionKeys.NAMESPACE, key);
    }

    /** The hash of a record that an organisation has made for itself; empty if there is none. */
    ByteString hash(String mspId, ByteString key) {
        StateEntry entry = state().readHash(DefinitionKeys.ofOrganisation(mspId), key);
        return entry == null ? ByteString.EMPTY : entry.value();
    }

    /** The value of a record that our own organisation has made for itself. */
    ByteString own(ByteString key) {
        return state().getPrivate(DefinitionKeys.ofOrganisation(peer.mspId()), key);
    }

    /** How often a chaincode has been defined. */
    long sequence(String name) {
        return StoredDefinition.sequence(get(DefinitionKeys.sequence(name)));
    }

    /** The definition in force. */
    Optional<StoredDefinition> committed(String name) {
        return get(DefinitionKeys.metadata(name)).isEmpty() ? Optional.empty() : StoredDefinition.read(name, this::get);
    }
}
