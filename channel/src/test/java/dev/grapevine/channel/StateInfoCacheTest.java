package dev.grapevine.channel;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.channel.store.MessageStore;
import dev.grapevine.proto.MalformedMessageException;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.Timestamp;
import java.util.Collections;
import org.hyperledger.fabric.protos.gossip.Chaincode;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.Properties;
import org.hyperledger.fabric.protos.gossip.StateInfo;
import org.junit.jupiter.api.Test;

class StateInfoCacheTest {
    private static StateInfo info(long height, String version) {
        return StateInfo.newBuilder()
                .setPkiId(ByteString.copyFromUtf8("peer"))
                .setProperties(Properties.newBuilder()
                        .setLedgerHeight(height)
                        .addChaincodes(Chaincode.newBuilder().setName("cc").setVersion(version)))
                .build();
    }

    @Test
    void theHashOfWhatIsMoreThanAHeightIsTheSameInEveryProcess() {
        assertThat(StateInfoCache.participation(info(1, "1"), true)).isEqualTo(-3_477_100_088_484_283_135L);
    }

    @Test
    void aHeightDoesNotCountAChaincodeDoes() {
        assertThat(StateInfoCache.participation(info(2, "1"), true))
                .isEqualTo(StateInfoCache.participation(info(1, "1"), true))
                .isNotEqualTo(StateInfoCache.participation(info(1, "2"), true));
    }

    private static SignedGossipMessage said(String peer, long sequence, long height) {
        return SignedGossipMessage.unsigned(GossipMessage.newBuilder()
                .setStateInfo(info(height, "1").toBuilder()
                        .setPkiId(ByteString.copyFromUtf8(peer))
                        .setTimestamp(new Timestamp(1, sequence).toWire()))
                .build());
    }

    /** The first letter of a peer's name is its organisation. */
    private static StateInfoCache cache() {
        return new StateInfoCache(peer -> peer.bytes().byteAt(0));
    }

    @Test
    void theObjectsOfALongListOfChaincodesCountAgainstTheLimit() throws MalformedMessageException {
        StateInfoCache cache = cache();
        for (int peer = 0; peer < 20; peer++) {
            GossipMessage.Builder message = said("peer" + peer, 1, 1).message().toBuilder();
            message.getStateInfoBuilder()
                    .getPropertiesBuilder()
                    .addAllChaincodes(Collections.nCopies(50_000, Chaincode.getDefaultInstance()));
            cache.add(SignedGossipMessage.parse(
                    SignedGossipMessage.unsigned(message.build()).wire()));
        }

        assertThat(cache.size()).isBetween(9, 10);
    }

    private static SignedGossipMessage announcing(String peer, int bytes) {
        return SignedGossipMessage.unsigned(GossipMessage.newBuilder()
                .setStateInfo(info(1, "x".repeat(bytes)).toBuilder().setPkiId(ByteString.copyFromUtf8(peer)))
                .build());
    }

    private static PkiId id(String peer) {
        return new PkiId(ByteString.copyFromUtf8(peer));
    }

    /** Announces ever less, until not even the smallest message would fit. */
    private static void fill(StateInfoCache cache, String organisation, int largest) {
        int count = 0;
        for (int bytes = largest; bytes > 0; bytes /= 2) {
            long room = StateInfoCache.MAX_BYTES
                    - cache.all().stream().mapToLong(MessageStore::cost).sum();
            for (; room >= bytes + 64; count++) {
                SignedGossipMessage message = announcing(organisation + count, bytes);
                room -= MessageStore.cost(message);
                cache.add(message);
            }
        }
    }

    @Test
    void largeAnnouncementsKeepOutNoPeerOfTheirOwnOrganisation() {
        StateInfoCache cache = cache();
        cache.add(announcing("A-old", 1000));
        fill(cache, "A", 1 << 20);

        assertThat(cache.add(announcing("A-new", 1000))).isEqualTo(MessageStore.Outcome.ADDED);

        assertThat(cache.contains(id("A-old"))).isTrue();
        assertThat(cache.all().stream().mapToLong(MessageStore::cost).sum())
                .isLessThanOrEqualTo(StateInfoCache.MAX_BYTES);
    }

    @Test
    void manySmallAnnouncementsKeepOutNoLargerOneOfAnotherOrganisation() {
        StateInfoCache cache = cache();
        fill(cache, "A", 8000);

        assertThat(cache.add(announcing("B", 100_000))).isEqualTo(MessageStore.Outcome.ADDED);
    }

    @Test
    void knowsWhetherAnybodyMayHaveMore() {
        StateInfoCache cache = cache();
        assertThat(cache.mayBeAbove(0)).isFalse();

        cache.add(said("one", 1, 5));
        cache.add(said("other", 1, 7));
        cache.add(said("one", 2, 6));
        assertThat(cache.mayBeAbove(6)).isTrue();
        assertThat(cache.mayBeAbove(7)).isFalse();

        cache.removeIf(peer -> peer.equals(new PkiId(ByteString.copyFromUtf8("other"))));
        assertThat(cache.mayBeAbove(5)).isTrue();
        assertThat(cache.mayBeAbove(6)).isFalse();
    }

    @Test
    void changesItsVersionOnlyWhenSomethingGoes() {
        StateInfoCache cache = cache();
        cache.add(said("one", 1, 5));
        long before = cache.version();

        cache.removeIf(peer -> false);
        assertThat(cache.version()).isEqualTo(before);

        cache.removeIf(peer -> true);
        assertThat(cache.version()).isNotEqualTo(before);
    }
}
