package dev.grapevine.ledger.access;

import dev.grapevine.ledger.rocks.ChannelDatabase;
import dev.grapevine.ledger.rocks.Table;
import java.util.stream.Stream;

/** Tells a test when the files of an open ledger have stopped changing. A compaction would replace the files that the test damages. */
public final class Compactions {
    private Compactions() {}

    public static boolean areDone(ChannelLedger ledger) {
        ChannelDatabase database = (ChannelDatabase) ledger.ledger.chain();
        return Stream.of("num-immutable-mem-table", "compaction-pending", "num-running-compactions")
                .allMatch(property -> Stream.of(Table.values())
                        .allMatch(table ->
                                database.use(open -> open.db().getLongProperty(open.of(table), "rocksdb." + property))
                                        == 0));
    }
}
