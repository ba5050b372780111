package dev.grapevine.ledger.pvtstore;

import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.ORG1;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.collection;
import static dev.grapevine.ledger.pvtstore.PrivateDataChannel.space;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.ledger.definition.Definition;
import dev.grapevine.ledger.statedb.ChannelState;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.common.Envelope;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every endorsement and every private query reads definitions, so these reads and commits must not wait for each other. */
class DefinitionReadTest {
    @AutoClose
    private final PrivateDataChannel channel;

    DefinitionReadTest(@TempDir Path folder) {
        channel = new PrivateDataChannel(folder, 1000);
    }

    private static <T> T onAnotherThread(Supplier<T> action) {
        return CompletableFuture.supplyAsync(action, task -> new Thread(task).start())
                .orTimeout(30, TimeUnit.SECONDS)
                .join();
    }

    @Test
    void aCollectionIsLookedUpDuringACommit() {
        boolean exists = channel.store.betweenCommits(() -> onAnotherThread(() -> channel.data.exists(space("ours"))));

        assertThat(exists).isTrue();
    }

    @Test
    void aBlockIsCommittedDuringAQuestionAndDoesNotChangeItsAnswer() {
        ChannelState state = new ChannelState(channel.store);
        Envelope definition = channel.definition(collection("new", ORG1));

        boolean seen = state.ofDefinitions(channel.config(), definitions -> {
            onAnotherThread(() -> channel.commit(definition));
            return definitions.exists(space("new"));
        });

        assertThat(seen).isFalse();
        assertThat(channel.data.exists(space("new"))).isTrue();
    }

    @Test
    void aDefinitionIsParsedOnceUntilABlockChangesIt() {
        ChannelState state = new ChannelState(channel.store);
        Supplier<Definition> read = () -> state.ofDefinitions(
                        channel.config(),
                        definitions -> definitions.find(space("ours").namespace()))
                .orElseThrow();
        Definition first = read.get();
        assertThat(read.get()).isSameAs(first);

        channel.commit(channel.definition(collection("new", ORG1)));

        assertThat(first.collections()).doesNotContainKey(space("new").collection());
        assertThat(read.get().collections()).containsKey(space("new").collection());
    }
}
