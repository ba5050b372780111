package dev.grapevine.ledger.pvtstore;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.definition.Definition;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.rows.CollectionVersions;
import dev.grapevine.ledger.state.Space;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;

/** The definitions of collections for one question about private data, each read once. One thread at a time. */
final class CollectionLookup {
    private final BlockStore chain;
    private final CurrentState state;
    private final Map<Space, Optional<Definition.Collection>> current = new HashMap<>();
    private final Map<ByteString, CollectionVersions> versions = new HashMap<>();

    CollectionLookup(BlockStore chain, CurrentState state) {
        this.chain = chain;
        this.state = state;
    }

    Optional<Definition.Collection> today(Space collection) {
        return current.computeIfAbsent(collection, state::definition);
    }

    /** The definition for the transactions of a block. Implicit and legacy collections have no history, so today's stands for it. */
    Optional<Definition.Collection> at(SetId set) {
        return versions(set)
                .at(set.collection().collection(), set.place().block())
                .or(() -> today(set.collection()));
    }

    /** The member policies of today and of the set's block. */
    List<SignaturePolicyEnvelope> members(SetId set) {
        return Stream.concat(today(set.collection()).stream(), at(set).stream())
                .map(Definition.Collection::membership)
                .distinct()
                .toList();
    }

    /** All definitions from the set's block until today. */
    Stream<Definition.Collection> since(SetId set) {
        return Stream.concat(
                today(set.collection()).stream(),
                versions(set).since(set.collection().collection(), set.place().block()));
    }

    private CollectionVersions versions(SetId set) {
        return versions.computeIfAbsent(
                set.collection().namespace(), chaincode -> chain.use(open -> CollectionVersions.read(open, chaincode)));
    }
}
