package dev.grapevine.peer.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.MapDifference;
import com.google.common.collect.Maps;
import com.google.protobuf.ByteString;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.gossipservice.ValidatedBlock;
import dev.grapevine.ledger.JudgedChain;
import dev.grapevine.ledger.ReleaseChains;
import dev.grapevine.ledger.Replay;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.store.MemoryStateStore;
import dev.grapevine.ledger.store.StoreView;
import dev.grapevine.proto.RecordedNetwork;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A map that is built from a gossip service's writes equals a peer's public state, also after the recorded unusual transactions. */
@Tag("recorded")
@Tag("full")
class MirroredWritesTest {
    @Test
    void theyAddUpToThePublicStateAfterEveryBlock() throws IOException {
        Map<List<ByteString>, ByteString> mirror = new HashMap<>();
        MemoryStateStore store = new MemoryStateStore();
        Replay replay = new Replay(
                store,
                StateDatabase.LEVELDB,
                ReleaseChains.named("3.1.5"),
                SignatureProvider.fastest(),
                ForkJoinPool.commonPool());
        List<JudgedChain.Case> cases =
                JudgedChain.read(RecordedNetwork.path("validation"), "leveldb").cases();
        replay.run(List.of(cases.get(0).block()).iterator(), genesis -> {});
        for (JudgedChain.Case recorded : cases.subList(1, cases.size())) {
            replay.run(List.of(recorded.block()).iterator(), block -> {});
            ValidatedBlock.of(recorded.block()).transactions().stream()
                    .flatMap(transaction -> transaction.writes().stream())
                    .forEach(write -> mirror.compute(
                            List.of(ByteString.copyFromUtf8(write.chaincode()), write.key()),
                            (key, old) -> write.value().orElse(null)));

            assertThat(Maps.difference(mirror, publicState(store)))
                    .as(recorded.description())
                    .matches(MapDifference::areEqual);
        }
        assertThat(mirror).isNotEmpty();
    }

    private static Map<List<ByteString>, ByteString> publicState(MemoryStateStore store) throws IOException {
        Map<List<ByteString>, ByteString> state = new HashMap<>();
        try (StoreView view = store.view()) {
            view.entries(row -> {
                boolean isConfiguration = row.space().isEmpty() && row.key().equals(Space.CONFIGURATION_KEY);
                if (!isConfiguration && Space.ofQualifiedName(row.space()).isPublic()) {
                    state.put(List.of(row.space(), row.key()), row.entry().value());
                }
            });
        }
        return state;
    }
}
