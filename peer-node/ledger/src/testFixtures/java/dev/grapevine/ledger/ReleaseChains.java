package dev.grapevine.ledger;

import dev.grapevine.base.Checkout;
import dev.grapevine.crypto.release.FabricReleases;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import org.hyperledger.fabric.protos.common.Block;

/** The chains that a Go peer of v3.1.6 has validated. */
public final class ReleaseChains {
    public static final Path FOLDER = Checkout.path("testing/test-data/validation/v3.1.6");
    public static final ChannelId CHANNEL = new ChannelId("handmade");

    private ReleaseChains() {}

    public static JudgedChain read(String name) {
        try {
            return JudgedChain.read(FOLDER, name);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a chain whose blocks 4, 6, 8 and 12 are valid before v3.1.6 and invalid since. Its metadata has the results of v3.1.6. */
    public static List<Block> disputed() {
        return read("negative-threshold").cases().stream()
                .map(JudgedChain.Case::block)
                .toList();
    }

    public static StateDatabase database(String name) {
        return name.startsWith("couchdb") ? StateDatabase.COUCHDB : StateDatabase.LEVELDB;
    }

    public static FabricReleases named(String... entries) {
        return FabricReleases.parse(List.of(entries));
    }
}
