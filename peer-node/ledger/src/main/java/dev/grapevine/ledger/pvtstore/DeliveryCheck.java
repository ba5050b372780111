package dev.grapevine.ledger.pvtstore;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.ledger.privatedata.ExpectedSet;
import dev.grapevine.ledger.privatedata.HashedSet;
import dev.grapevine.ledger.privatedata.PrivateSet;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.rows.AcceptedLoss;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.simulator.Simulator;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;

/** Finds the write sets of one committed block that a client should get, and that this peer lacks. */
final class DeliveryCheck {
    private final PrivateTables tables;
    private final CurrentState state;
    private final PrivateSearch search;
    private final Predicate<SetId> isWanted;
    private final long block;
    private final CollectionLookup collections;

    DeliveryCheck(PrivateTables tables, CurrentState state, PrivateSearch search, boolean implicitForAll, long block) {
        this.tables = tables;
        this.state = state;
        this.search = search;
        this.collections = new CollectionLookup(tables.chain, state);
        this.isWanted = search.forClient(implicitForAll)
                .and(set -> isEntitled(tables, collections, set))
                .and(set -> !AcceptedLoss.covers(tables.chain, set));
        this.block = block;
    }

    /** Other peers serve a write set only to today's members, and to those at its block. */
    static boolean isEntitled(PrivateTables tables, CollectionLookup collections, SetId set) {
        return Stream.concat(collections.today(set.collection()).stream(), collections.at(set).stream())
                .anyMatch(tables::keeps);
    }

    /** Returns those that are on the list of missing write sets. */
    Stream<SetId> listed() {
        return search.ids(Table.PRIVATE_MISSING, block).stream().filter(isWanted);
    }

    /**
     * Throws a {@link ReadRefusedException} if any is lacking whose loss the settings do not accept.
     *
     * @param content called only for a pruned block, of which a {@link MissingScan} lists only the values that are still current
     */
    void require(Supplier<Block> content) {
        Predicate<SetId> isRequired = set -> !tables.acceptsEveryLoss(set.collection());
        listed().filter(isRequired).findFirst().ifPresent(set -> refuse(set, tables.refusedReads.addDelivery(set)));
        if (block < tables.chain.base().height()) {
            for (HashedSet set : MissingScan.validSets(content.get())) {
                SetId id = set.in(block);
                if (isRequired.and(isWanted).test(id)
                        && MissingScan.expiryIfOurs(tables, state, collections, id)
                                .isPresent()
                        && lacksKeys(id, set)) {
                    refuse(
                            id,
                            tables.refusedReads.addDelivery(
                                    id.collection(),
                                    "this peer has pruned transaction " + id.place() + " without its write set"));
                }
            }
        }
    }

    private boolean lacksKeys(SetId id, HashedSet hashed) {
        Set<ByteString> keys = ExpectedSet.of(hashed.hashes()).keys();
        keys.removeAll(tables.set(id)
                .flatMap(PrivateSet::read)
                .orElse(PrivateSet.EMPTY)
                .keyHashes());
        return !tables.chain
                .use(open -> PrivateBatch.purgedSince(open, id.collection(), keys, id.place()))
                .containsAll(keys);
    }

    private static void refuse(SetId set, String cause) {
        throw new ReadRefusedException(Simulator.NOT_AVAILABLE + ": " + cause
                + ", so its block would lack data of collection " + set.collection());
    }
}
