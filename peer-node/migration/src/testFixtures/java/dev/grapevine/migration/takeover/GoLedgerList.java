package dev.grapevine.migration.takeover;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** Changes the list of ledgers in the directory of a Go peer. */
public final class GoLedgerList {
    private static final ByteString UNDER_DELETION = ByteString.fromHex("0803");

    private GoLedgerList() {}

    /** Leaves a channel as {@code peer node unjoin} does if it is killed after its first step. */
    public static void beginRemoval(Path goPeer, ChannelId channel) throws IOException {
        try (AddedLog log = new AddedLog(goPeer.resolve("ledgersData/ledgerProvider"))) {
            log.add(Map.of(ByteString.copyFromUtf8("s" + channel.name()), UNDER_DELETION));
            log.commit();
        }
    }
}
