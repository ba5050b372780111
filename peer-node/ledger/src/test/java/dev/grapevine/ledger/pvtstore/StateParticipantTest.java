package dev.grapevine.ledger.pvtstore;

import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.SECRET;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.basic;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.set;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.snapshot.Snapshot;
import dev.grapevine.ledger.snapshot.SnapshotLoader;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.statedb.RocksStateStore;
import dev.grapevine.ledger.statedb.StateWrite;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A participant that mirrors the values of a chaincode, as an index does, stays equal to the state on every write path. */
class StateParticipantTest {
    @TempDir
    Path folder;

    private final Map<String, String> mirror = new HashMap<>();

    private void follow(StateWrite write) {
        if (write.isClearing()) {
            mirror.clear();
        }
        for (StateWrite.Value next :
                write.values(space -> space.namespace().toStringUtf8().equals("basic"))) {
            String key =
                    next.space().collection().toStringUtf8() + "/" + next.key().toStringUtf8();
            mirror.compute(
                    key,
                    (same, old) -> next.value().isEmpty() ? null : next.value().toStringUtf8());
        }
    }

    @Test
    void followsCommitsLateDataPurgesExpiriesAndRebuilds() {
        try (PrivateDataChannel channel = new PrivateDataChannel(folder, 1000)) {
            channel.store.register(this::follow);
            channel.commit(channel.propose(basic().write("open", "1")));
            channel.write("ours", set("purged", "2", "deleted", "3"));
            channel.write("short", set("expired", "4"));
            Height late = channel.writeWithout("ours", SECRET);
            assertThat(mirror).containsOnlyKeys("/open", "ours/purged", "ours/deleted", "short/expired");

            channel.offer("ours", late, SECRET);
            channel.purge("ours", "purged");
            channel.write("ours", set("deleted", ""));
            channel.passUntil(channel.height() + 1);
            Map<String, String> expected = Map.of("/open", "1", "ours/k1", "secret");
            assertThat(mirror).isEqualTo(expected);

            mirror.put("/left over", "5");
            channel.rebuild(channel.blocks.size());
            assertThat(mirror).isEqualTo(expected);
        }
    }

    @Test
    void followsTheImportOfASnapshot() throws IOException {
        try (PrivateDataChannel channel = new PrivateDataChannel(folder, 1000)) {
            channel.commit(channel.propose(basic().write("open", "1").writePrivate("ours", SECRET)));
            channel.snapshot(folder.resolve("snapshot"));
        }

        try (RocksStateStore joined = RocksStateStore.temporary(HandmadeChannel.NAME)) {
            joined.register(this::follow);
            SnapshotLoader.load(Snapshot.open(folder.resolve("snapshot")), joined, SignatureProvider.fastest());
        }

        assertThat(mirror).isEqualTo(Map.of("/open", "1"));
    }
}
