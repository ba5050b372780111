package dev.grapevine.ledger.statedb;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.store.Savepoint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StateRevisionTest {
    @Test
    void onlyADefinitionChangesItAndNotBeforeItIsVisible() throws IOException {
        try (RocksStateStore store = RocksStateStore.temporary(HandmadeChannel.NAME)) {
            HandmadeChannel channel = new HandmadeChannel(store, StateDatabase.LEVELDB).with("shop");
            StateRevision first = store.revision();
            channel.commit(channel.endorsed("shop", ChaincodeChanges.of("shop").write("key", "value")));
            assertThat(store.revision()).isEqualTo(first);
            List<StateRevision> whileWritten = new ArrayList<>();
            store.register(write -> whileWritten.add(store.revision()));

            channel.with("bank");

            assertThat(store.revision()).isNotEqualTo(first);
            assertThat(whileWritten).isNotEmpty().doesNotContain(store.revision());
        }
    }

    @Test
    void aLoadedSnapshotChangesIt() throws IOException {
        try (RocksStateStore store = RocksStateStore.temporary(HandmadeChannel.NAME)) {
            StateRevision empty = store.revision();

            store.finishLoading(new Savepoint(7, ByteString.EMPTY));

            assertThat(store.revision()).isNotEqualTo(empty);
        }
    }
}
