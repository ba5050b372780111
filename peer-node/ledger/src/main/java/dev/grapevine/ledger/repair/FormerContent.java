package dev.grapevine.ledger.repair;

import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.ChainInfo;
import dev.grapevine.ledger.blockstore.ChainKeys;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.rows.PrivateRows;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.state.Space;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/** Notes how much a damaged ledger had, so that its successor can be compared with it. */
final class FormerContent {
    private final Map<Space, SetId> newestSets = new TreeMap<>();
    private ChainInfo base = ChainInfo.NONE;
    private long firstVerdict = Long.MAX_VALUE;

    /** Takes a row that certainly was one of the ledger's. */
    void add(Table table, byte[] key, byte[] value) {
        if (table == Table.NOTES && Arrays.equals(key, ChainKeys.BASE)) {
            base = Keys.number(value) > base.height() ? ChainKeys.base(value) : base;
        } else if (table == Table.VERDICTS) {
            firstVerdict = Math.min(firstVerdict, Keys.number(key));
        }
        PrivateRows.setNamedBy(table, key, value)
                .ifPresent(set -> newestSets.merge(
                        set.collection(), set, BinaryOperator.maxBy(Comparator.comparingLong(SetId::block))));
    }

    /** Returns where the chain stood before the ledger's first stored block. */
    ChainInfo base() {
        return base;
    }

    /** The newest write set of each collection that the ledger stored or listed. */
    Collection<SetId> newestSets() {
        return newestSets.values();
    }

    /** Says which blocks and key history a new ledger lacks. */
    Optional<String> droppedBy(BlockStore successor) {
        long firstBlock = base.height();
        long first = successor.base().height();
        boolean lacksHistory = successor.historyStart() > Math.min(firstBlock, firstVerdict);
        String blocks = "blocks " + firstBlock + " to " + (first - 1);
        String history = "the key history before block " + successor.historyStart();
        if (first > firstBlock) {
            return Optional.of(lacksHistory ? blocks + " and " + history + " are gone" : blocks + " are gone");
        }
        return lacksHistory ? Optional.of(history + " is gone") : Optional.empty();
    }
}
