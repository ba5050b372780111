package dev.grapevine.ledger.pvtstore;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.ledger.definition.Definition;
import dev.grapevine.ledger.definition.Definitions;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.rows.PrivateRows;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.rocks.TableRows;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;
import org.hyperledger.fabric.protos.gossip.PvtDataDigest;
import org.hyperledger.fabric.protos.gossip.PvtDataElement;

/**
 * Looks for the private data that one peer or client asks for. Membership is judged by our own definitions alone; nobody is a member of a
 * collection that is not known here.
 */
final class PrivateSearch {
    private final PrivateTables tables;
    /** Height of the state before any definition was read, so that no set is given by a definition that is older than the set. */
    private final long height;

    private final CollectionLookup collections;
    private final Predicate<Policy> mayHave;
    private final Map<SignaturePolicyEnvelope, Boolean> memberships = new HashMap<>();

    /** @param mayHave whether the one who asks satisfies the member policy of a collection */
    PrivateSearch(PrivateTables tables, CurrentState state, Predicate<Policy> mayHave) {
        this.tables = tables;
        this.height = state.height();
        this.collections = new CollectionLookup(tables.chain, state);
        this.mayHave = mayHave;
    }

    /**
     * Answers a peer's request with sets of up to so many bytes, or a single larger set. The peer may have a set if it is a member today or
     * was one at the set's block.
     *
     * @param expected the hash of a set whose block is verified and not committed
     */
    List<PvtDataElement> find(
            List<PvtDataDigest> wanted, long maxBytes, Function<SetId, Optional<ByteString>> expected) {
        List<PvtDataElement> found = new ArrayList<>();
        long bytes = 0;
        boolean hasData = false;
        for (PvtDataDigest digest : wanted) {
            Optional<PvtDataElement> element = find(digest, expected);
            bytes += element.map(PvtDataElement::getSerializedSize).orElse(0);
            if (bytes > maxBytes && hasData) {
                break;
            }
            hasData |= element.filter(given -> given.getPayloadCount() > 0).isPresent();
            element.ifPresent(found::add);
        }
        return found;
    }

    private Optional<PvtDataElement> find(PvtDataDigest digest, Function<SetId, Optional<ByteString>> expected) {
        SetId id = new SetId(
                new Height(digest.getBlockSeq(), digest.getSeqInBlock()),
                new Space(digest.getNamespaceBytes(), digest.getCollectionBytes()));
        List<SignaturePolicyEnvelope> known = isCommitted(digest.getBlockSeq())
                ? collections.members(id)
                : collections.today(id.collection()).map(Definition.Collection::membership).stream()
                        .toList();
        if (!known.isEmpty() && known.stream().noneMatch(this::isMember)) {
            return Optional.empty();
        }
        List<ByteString> sets = known.isEmpty() ? List.of() : sets(id, digest.getTxIdBytes(), expected.apply(id));
        // A committing Go peer names the transaction, and takes an empty element as a quick "no".
        // Its reconciler names none, and would take an empty element for the data.
        return sets.isEmpty() && digest.getTxIdBytes().isEmpty()
                ? Optional.empty()
                : Optional.of(PvtDataElement.newBuilder()
                        .setDigest(digest)
                        .addAllPayload(sets)
                        .build());
    }

    private boolean isMember(SignaturePolicyEnvelope members) {
        return memberships.computeIfAbsent(
                members,
                policy -> SignaturePolicy.compile(policy)
                        .accepted()
                        .filter(mayHave)
                        .isPresent());
    }

    private List<ByteString> sets(SetId id, ByteString transaction, Optional<ByteString> hash) {
        long block = id.place().block();
        // A Go peer looks at the first payload only, so the others are left out where the block tells which is right.
        return isCommitted(block)
                ? tables.set(id).stream().toList()
                : tables.pushed.findToGive(transaction, id.collection(), hash.orElse(ByteString.EMPTY), height);
    }

    private boolean isCommitted(long block) {
        return Long.compareUnsigned(block, height) < 0;
    }

    /** The sets of a block for a peer that fetches the block: those of the collections of which it is a member today. */
    SortedMap<SetId, ByteString> forPeer(long block, long maxBytes) {
        return ofBlock(
                block,
                maxBytes,
                set -> collections
                        .today(set.collection())
                        .filter(collection -> isMember(collection.membership()))
                        .isPresent());
    }

    /**
     * The sets of a block for a client, by the definitions at the block.
     *
     * @param implicitForAll whether every reader gets the implicit collections of this organisation, as on a Go peer
     */
    Predicate<SetId> forClient(boolean implicitForAll) {
        return set -> collections
                .at(set)
                .filter(collection -> {
                    boolean open = Definitions.isOfOrganisation(set.collection())
                            ? implicitForAll
                            : !collection.memberOnlyRead();
                    return open || isMember(collection.membership());
                })
                .isPresent();
    }

    /** Whether the one who asks is a member of a collection today. */
    boolean isMemberOf(Space collection) {
        return collections
                .today(collection)
                .filter(defined -> isMember(defined.membership()))
                .isPresent();
    }

    /** Some stored sets of a block, as far as they fit so many bytes. */
    SortedMap<SetId, ByteString> ofBlock(long block, long maxBytes, Predicate<SetId> which) {
        SortedMap<SetId, ByteString> sets = new TreeMap<>();
        // During a rebuild the sets of later blocks are here, and the definitions that judge them are not.
        long room = isCommitted(block) ? maxBytes : 0;
        for (SetId id : ids(Table.PRIVATE_SETS, block)) {
            ByteString set = room > 0 && which.test(id) ? tables.set(id).orElse(null) : null;
            if (set != null && set.size() <= room) {
                sets.put(id, set);
                room -= set.size();
            }
        }
        return sets;
    }

    /** The sets of a block in the table of stored or of missing sets. */
    List<SetId> ids(Table table, long block) {
        return tables.chain.use(open -> TableRows.keys(open, table, Keys.number(block))).stream()
                .map(PrivateRows::set)
                .toList();
    }
}
