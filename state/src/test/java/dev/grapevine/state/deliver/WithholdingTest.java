package dev.grapevine.state.deliver;

import static dev.grapevine.state.deliver.ScriptedOrderers.serving;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.settings.DeliveryKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.ModelledCrypto;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.hyperledger.fabric.protos.common.Block;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Ordering nodes that keep blocks to themselves, and others that say so, truly or not. */
class WithholdingTest extends DeliverFixture {
    /** Begins as {@link #chain} does. */
    private final List<ByteString> all = ModelledCrypto.chain(CHANNEL, 150, 100);

    private final List<ByteString> ordered = new ArrayList<>(all.subList(0, 5));

    @BeforeEach
    void fourNodesOfWhichOneMayLie() {
        endpoints = endpoints("a:1", "b:2", "c:3", "d:4");
        liars = 1;
        everyOrderer(serving(ordered));
    }

    private void order(int blocks) {
        for (int i = 0; i < blocks; i++) {
            ordered.add(all.get(ordered.size()));
            orderers.streams.stream().filter(stream -> !stream.ended).forEach(stream -> stream.serveMore(ordered));
        }
    }

    private ScriptedOrderers.Stream blockStream() {
        return orderers.streams.stream()
                .filter(stream -> !stream.ended && !stream.isOfHeaders())
                .findFirst()
                .orElseThrow();
    }

    private List<ScriptedOrderers.Stream> headerStreams() {
        return orderers.streams.stream()
                .filter(stream -> !stream.ended && stream.isOfHeaders())
                .toList();
    }

    @Test
    void readsHeadersFromAsManyOthersAsMayLieAndChecksNoneWhileBlocksCome() {
        liars = 2;
        client.start();
        runFor(1);
        for (int i = 0; i < 30; i++) {
            order(1);
            runFor(Duration.ofMillis(700));
        }

        assertThat(sink.blocks).hasSize(35);
        assertThat(orderers.streams).hasSize(3);
        assertThat(headerStreams()).hasSize(2);
        assertThat(crypto.headersVerified).isZero();
        assertThat(metrics.value("deliver_client_orderers_ahead", "mychannel")).isEqualTo(0);
    }

    @Test
    void leavesANodeThatWithholdsWithinSeconds() {
        client.start();
        runFor(60);
        ScriptedOrderers.Stream withholding = blockStream();
        withholding.silence();

        order(1);
        runFor(Duration.ofMillis(4200));

        assertThat(sink.blocks).hasSize(6);
        assertThat(withholding.ended).isTrue();
        assertThat(metrics.value("deliver_client_failures", "mychannel", "blocks-withheld"))
                .isEqualTo(1);
        order(20);
        runFor(Duration.ofMinutes(5));
        assertThat(sink.blocks).hasSize(26);
        assertThat(orderers.streams)
                .filteredOn(stream -> stream.endpoint.equals(withholding.endpoint))
                .as("avoided, apart from one check that it responds")
                .allMatch(stream -> stream.ended)
                .map(ScriptedOrderers.Stream::isOfHeaders)
                .containsExactly(false, true);
        assertThat(client.reach().hasLostOrderer()).isFalse();
    }

    @Test
    void leavesANodeThatWithheldFromTheBeginning() {
        everyOrderer(stream -> {
            if (orderers.streams.size() > 1 || stream.isOfHeaders()) {
                stream.serveFrom(ordered);
            }
        });

        client.start();
        runFor(5);

        assertThat(sink.blocks).hasSize(5);
    }

    @Test
    void leavesANodeThatStaysBehindThoughItBringsABlockNowAndThen() {
        client.start();
        runFor(1);
        ScriptedOrderers.Stream dripping = blockStream();
        dripping.silence();

        for (int second = 0; second < 110; second++) {
            order(1);
            if (second % 2 == 0) {
                dripping.drip(ordered);
            }
            runFor(1);
        }

        assertThat(dripping.ended).isTrue();
        runFor(5);
        assertThat(sink.blocks).hasSize(ordered.size());
    }

    @Test
    void aNodeThatBringsAPeerThatIsFarBehindCloserIsLeftAlone() {
        ordered.addAll(chain.subList(5, 40));
        everyOrderer(stream -> {
            if (stream.isOfHeaders()) {
                stream.serveFrom(ordered);
            }
        });
        client.start();

        for (int second = 0; second < 60; second++) {
            runFor(2);
            if (sink.blocks.size() < 40) {
                blockStream().drip(ordered);
            }
        }

        assertThat(sink.blocks).hasSize(40);
        assertThat(metrics.value("deliver_client_failures", "mychannel", "blocks-withheld"))
                .isZero();
    }

    @Test
    void aNodeIsNotLateWhileWeHaveNoRoom() {
        sink.full(true);
        client.start();
        runFor(1);
        order(30);
        runFor(Duration.ofMinutes(5));

        assertThat(metrics.value("deliver_client_failures", "mychannel", "blocks-withheld"))
                .isZero();
        assertThat(client.check().knownEnd()).isGreaterThan(8);
    }

    @Test
    void headersThatNobodyHasSignedDoNoHarm() {
        lie(unsigned(5));
    }

    @Test
    void signedHeadersOfAnotherChannelDoNoHarm() throws InvalidProtocolBufferException {
        List<ByteString> other = ModelledCrypto.chain(CHANNEL, 40, 50);
        lie(other.get(5));
    }

    private void lie(ByteString header) {
        client.start();
        runFor(1);
        ScriptedOrderers.Stream blocks = blockStream();
        ScriptedOrderers.Stream liar = headerStreams().get(0);

        liar.tell(listener -> listener.onBlock(header));
        runFor(60);

        assertThat(blocks.ended).isFalse();
        assertThat(client.check().knownEnd()).isLessThanOrEqualTo(5);
        assertThat(liar.ended).isTrue();
        assertThat(headerStreams())
                .singleElement()
                .satisfies(another -> assertThat(another.endpoint).isNotEqualTo(liar.endpoint));
        assertThat(metrics.value("gossip_rejected")).isPositive();
        order(1);
        runFor(1);
        assertThat(sink.blocks).hasSize(6);
    }

    /** A header that follows the chain; its signature is forged. */
    private ByteString unsigned(int number) {
        try {
            Block last = Block.parseFrom(chain.get(number - 1));
            Block.Builder forged =
                    Block.parseFrom(chain.get(number)).toBuilder().clearData();
            forged.getHeaderBuilder().setPreviousHash(BlockHash.ofHeader(last.getHeader()));
            forged.getMetadataBuilder().setMetadata(0, ByteString.copyFromUtf8("forged"));
            return forged.build().toByteString();
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void aWitnessThatIsGoneIsReplaced() {
        client.start();
        runFor(1);
        ScriptedOrderers.Stream gone = headerStreams().get(0);

        gone.tell(listener -> listener.onClosed("gone"));
        runFor(4);

        assertThat(headerStreams()).hasSize(1);
        assertThat(orderers.open()).isEqualTo(2);
        client.stop();
        assertThat(orderers.open()).isZero();
    }

    @Test
    void blocksThatPeersBringProveThatAnyNodeWithholds() {
        liars = 0;
        client.start();
        runFor(1);
        blockStream().silence();
        ordered.add(chain.get(5));
        sink.runAhead(1);

        client.check().exists(5);
        runFor(4);

        assertThat(orderers.streams).hasSize(2);
        assertThat(orderers.last().seekInfo().getStart().getSpecified().getNumber())
                .isEqualTo(6);
    }

    @Test
    void readsNoHeadersIfThePolicyIsSimple() {
        DeliverClient simple = client(new DeliverConfig(SettingValues.DEFAULTS.with(DeliveryKeys.POLICY, "simple")));
        simple.start();
        runFor(1);

        assertThat(headerStreams()).isEmpty();
    }

    /** It takes eight seconds, and its header comes at once. */
    @Test
    void aBlockThatTakesLongArrivesAtLast() {
        client.start();
        runFor(1);
        everyOrderer(stream -> {
            if (stream.isOfHeaders()) {
                stream.serveFrom(ordered);
            } else {
                node.schedule(Duration.ofSeconds(8), () -> stream.serveFrom(ordered));
            }
        });
        blockStream().silence();

        order(1);
        runFor(40);

        assertThat(sink.blocks).hasSize(6);
    }
}
