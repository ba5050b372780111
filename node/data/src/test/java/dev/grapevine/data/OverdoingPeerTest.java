package dev.grapevine.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.data.DataNetwork.Peer;
import dev.grapevine.data.repair.PartDigest;
import dev.grapevine.data.repair.PartDigest.Part;
import dev.grapevine.proto.extension.DataDigest;
import dev.grapevine.proto.extension.DataEntries;
import dev.grapevine.proto.extension.DataNames;
import dev.grapevine.proto.extension.DataRequest;
import dev.grapevine.proto.extension.Extension;
import dev.grapevine.proto.extension.Extension.ContentCase;
import dev.grapevine.proto.extension.Route;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member says well-formed things far more often than anybody needs; that costs the others little. */
@Tag("full")
class OverdoingPeerTest {
    private static final int OFTEN = 10_000;

    private final DataNetwork network = new DataNetwork(1, 8);
    private final Peer liar = network.peers.get(0);
    private final Peer honest = network.peers.get(1);

    private void sayOften(Extension said) {
        network.run(Duration.ofMinutes(1));
        network.messages.clear();
        for (int time = 0; time < OFTEN; time++) {
            liar.send(said, honest.identity.pkiId());
        }
        network.run(Duration.ofSeconds(1));
    }

    private long sent(ContentCase content) {
        return network.messages.getOrDefault(content, 0L);
    }

    @Test
    void isNotSentTheSameAgainAndAgain() {
        Entry large = honest.write(Statement.of("map/test", "large", ByteString.copyFrom(new byte[60_000])));

        sayOften(Extension.newBuilder()
                .setDataRequest(DataRequest.newBuilder()
                        .setScope(Scope.EVERYBODY.name())
                        .addAllNames(LongStream.range(0, 16)
                                .mapToObj(any -> large.name())
                                .toList()))
                .build());

        assertThat(sent(ContentCase.DATA_ENTRIES)).isBetween(1L, OFTEN / 5L);
    }

    @Test
    void isNotToldOfDifferencesWithoutEnd() {
        honest.put("key", "value");

        PartDigest empty = PartDigest.of(Part.ALL, 1, new long[0]);
        sayOften(Extension.newBuilder()
                .setDataDigest(DataDigest.newBuilder()
                        .setScope(Scope.EVERYBODY.name())
                        .setSalt(1)
                        .addAllHashes(empty.hashes()))
                .build());

        assertThat(sent(ContentCase.DATA_NAMES)).isBetween(1L, OFTEN / 5L);
    }

    @Test
    void hasNothingPassedOnAgainAndAgain() {
        Entry old = liar.write(Statement.of("map/test", "key", ByteString.EMPTY));

        sayOften(Extension.newBuilder()
                .setDataEntries(DataEntries.newBuilder()
                        .setScope(Scope.EVERYBODY.name())
                        .addEntries(old.claim().signed())
                        .setRoute(Route.newBuilder().setLength(-1)))
                .build());

        assertThat(sent(ContentCase.DATA_ENTRIES)).isLessThan(3 * OFTEN);
    }

    @Test
    void keepsNobodyFromWhatOthersHaveByNamingWhatNobodyHas() {
        network.divide(peer -> peer == honest ? 1 : 0);
        IntStream.range(0, 500).forEach(key -> network.peers.get(2).put("key" + key, "value"));
        network.run(Duration.ofSeconds(5));
        network.heal();

        RandomGenerator random = network.time.newRandom();
        for (int time = 0; time < 50; time++) {
            for (int message = 0; message < 5; message++) {
                List<Long> invented = random.longs(4_000).boxed().toList();
                liar.send(
                        Extension.newBuilder()
                                .setDataNames(DataNames.newBuilder()
                                        .setScope(Scope.EVERYBODY.name())
                                        .addAllNames(invented))
                                .build(),
                        honest.identity.pkiId());
            }
            network.run(Duration.ofMillis(100));
        }

        assertThat(honest.map()).hasSize(500);
    }
}
