package dev.grapevine.state.deliver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.proto.metrics.RejectionLog;
import dev.grapevine.state.OrdererEndpoint;
import dev.grapevine.state.OrdererStream;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.common.Envelope;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The channels of a peer share their failed dials, and none of them recovers later for it. */
class FailedDialsTest extends DeliverFixture {
    private final DeliverContext shared = new DeliverContext(
            node,
            node,
            crypto::verifyHeader,
            self,
            TLS_HASH,
            new Network(),
            waiting,
            metrics,
            new RejectionLog(node, metrics));
    private Predicate<OrdererEndpoint> reachable = endpoint -> false;
    private Duration timeToFail = Duration.ZERO;

    @ParameterizedTest
    @CsvSource({"0, 250", "3000, 35"})
    void aHundredChannelsShareTheirDials(int millisToFail, int mostDials) {
        timeToFail = Duration.ofMillis(millisToFail);
        List<DeliverClient> clients = start(100, endpoints);
        runFor(5);
        orderers.streams.clear();

        runFor(30);

        assertThat(orderers.streams.size()).isBetween(20, mostDials);
        assertThat(clients).allSatisfy(one -> {
            assertThat(one.reach().isCutOff()).isTrue();
            assertThat(one.reach().failures()).isEqualTo("a:1: no route; b:2: no route; c:3: no route");
        });
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "1, 20", "3, 2", "3, 20", "7, 20"})
    @Tag("full")
    void everyChannelFindsTheOneOrdererThatReturnsWithinARound(int ordererCount, int channels) {
        List<OrdererEndpoint> all = endpoints(
                IntStream.range(0, ordererCount).mapToObj(i -> "o:" + i).toArray(String[]::new));
        for (int phase = 0; phase < 1500; phase += 100) {
            reachable = endpoint -> false;
            List<DeliverClient> clients = start(channels, all);
            runFor(Duration.ofSeconds(30).plusMillis(phase));

            reachable = all.get(0)::equals;
            runFor(OrdererReach.MARGIN.plusMillis(1600));

            assertThat(clients).allMatch(one -> one.reach().isWorking());
            clients.forEach(DeliverClient::stop);
        }
    }

    @Test
    void oneChannelDialsAnOrdererThatHasClosedAllStreams() {
        timeToFail = Duration.ofSeconds(3);
        reachable = endpoint -> true;
        start(20, endpoints("a:1"));
        runFor(1);

        reachable = endpoint -> false;
        orderers.streams.forEach(ScriptedOrderers.closing("stopped")::serve);
        orderers.streams.clear();
        runFor(1);

        assertThat(orderers.streams).hasSize(1);
    }

    @Test
    void aChannelWithOtherTlsRootsIsNotAffected() {
        timeToFail = Duration.ofSeconds(3);
        reachable = endpoints::contains;
        List<DeliverClient> distrusting = start(20, List.of(new OrdererEndpoint("a:1", List.of())));
        runFor(4);

        DeliverClient trusting = start(1, endpoints("a:1")).get(0);
        runFor(OrdererReach.MARGIN.plusMillis(50));

        assertThat(trusting.reach().isWorking()).isTrue();
        assertThat(distrusting).noneMatch(one -> one.reach().isWorking());
    }

    @Test
    void aChannelThatStartsIgnoresEarlierFailures() {
        shared.dials().failed(endpoints.get(0), "no route");

        start(1, endpoints("a:1"));
        runFor(Duration.ofMillis(2));

        assertThat(orderers.streams).hasSize(1);
    }

    @Test
    void theWaitingChannelsDialWhenTheDiallingOneStops() {
        timeToFail = Duration.ofSeconds(3);
        shared.dials().failed(endpoints.get(0), "no route");
        DeliverClient dialling = start(1, endpoints("a:1")).get(0);
        runFor(1);
        List<DeliverClient> others = start(2, endpoints("a:1"));
        runFor(1);
        assertThat(orderers.streams).hasSize(1);

        reachable = endpoint -> true;
        dialling.stop();
        others.get(0).stop();
        runFor(1);

        assertThat(others.get(1).reach().isWorking()).isTrue();
        assertThat(orderers.open()).isOne();
    }

    private List<DeliverClient> start(int channels, List<OrdererEndpoint> named) {
        List<DeliverClient> clients = IntStream.range(0, channels)
                .mapToObj(i -> new DeliverClient(
                        CHANNEL,
                        new DeliverConfig(SettingValues.DEFAULTS),
                        shared,
                        () -> new OrderingNodes(named, 0),
                        sink,
                        () -> {}))
                .toList();
        clients.forEach(one -> one.setUrgent(true));
        clients.forEach(DeliverClient::start);
        return clients;
    }

    private final class Network implements OrdererStream.Source {
        @Override
        public OrdererStream open(OrdererEndpoint endpoint, Envelope seek, OrdererStream.Listener listener) {
            return open(endpoint, seek, listener, new OrdererStream.DialListener() {});
        }

        @Override
        public OrdererStream open(
                OrdererEndpoint endpoint,
                Envelope seek,
                OrdererStream.Listener listener,
                OrdererStream.DialListener dial) {
            orderers.open(endpoint, seek, listener);
            ScriptedOrderers.Stream stream = orderers.last();
            if (reachable.test(endpoint)) {
                stream.tell(told -> {
                    dial.onConnected();
                    told.onReached();
                });
            } else {
                node.schedule(
                        timeToFail,
                        () -> stream.tell(told -> {
                            dial.onUnreachable("no route");
                            told.onClosed("no route");
                        }));
            }
            return stream;
        }
    }
}
