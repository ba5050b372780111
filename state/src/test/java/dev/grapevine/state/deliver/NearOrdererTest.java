package dev.grapevine.state.deliver;

import static dev.grapevine.state.deliver.ScriptedOrderers.closing;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.proto.metrics.RejectionLog;
import dev.grapevine.state.OrdererStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Status;
import org.junit.jupiter.api.Test;

class NearOrdererTest extends DeliverFixture {
    private static final ScriptedOrderers.Script RESPONDING = stream -> stream.tell(OrdererStream.Listener::onReached);

    /** Names one orderer for each round trip, from "a:1" on. */
    private void place(int... millis) {
        endpoints = endpoints("a:1", "b:2", "c:3", "d:4").subList(0, millis.length);
        everyOrderer(RESPONDING);
        for (int index = 0; index < millis.length; index++) {
            Duration roundTrip = Duration.ofMillis(millis[index]);
            orderers.roundTrips.put(endpoints.get(index).address(), () -> Optional.of(roundTrip));
        }
    }

    /** Starts clients that share a context, as the channels of one peer do. */
    private List<DeliverClient> startChannels(int count) {
        DeliverContext context = new DeliverContext(
                node,
                node,
                crypto::verifyHeader,
                self,
                TLS_HASH,
                orderers,
                waiting,
                metrics,
                new RejectionLog(node, metrics));
        List<DeliverClient> clients = Stream.generate(() -> new DeliverClient(
                        CHANNEL,
                        new DeliverConfig(SettingValues.DEFAULTS),
                        context,
                        () -> new OrderingNodes(endpoints, liars),
                        sink,
                        () -> {}))
                .limit(count)
                .toList();
        clients.forEach(DeliverClient::start);
        return clients;
    }

    private static String sourceOf(DeliverClient one) {
        return one.source().orElseThrow().address();
    }

    private long streamsFrom(String address) {
        return orderers.dialled().stream().filter(address::equals).count();
    }

    @Test
    void channelsSpreadOverTheNearOrderersAndShareOneMeasurementOfEach() {
        place(1, 20, 60);
        List<DeliverClient> channels = startChannels(30);
        runFor(2);

        assertThat(channels).map(NearOrdererTest::sourceOf).containsOnly("a:1", "b:2");
        assertThat(orderers.open()).isEqualTo(30);
        runFor(3600);
        assertThat(orderers.measured).containsExactlyInAnyOrder("a:1", "b:2", "c:3");
    }

    @Test
    void channelsThatMoveSpreadAlthoughOneResultComesFirst() {
        place(100, 120, 200);
        List<DeliverClient> channels = startChannels(60);
        runFor(Duration.ofMillis(100));
        List<DeliverClient> far =
                channels.stream().filter(one -> sourceOf(one).equals("c:3")).toList();
        runFor(5);

        assertThat(far).map(NearOrdererTest::sourceOf).containsOnly("a:1", "b:2");
    }

    @Test
    void aPeerBesideItsOrdererDialsNoOtherOne() {
        place(1, 2, 3);
        client.start();
        runFor(3600);

        assertThat(orderers.measured).containsExactly(sourceOf(client));
        assertThat(orderers.streams).hasSize(1);
    }

    @Test
    void farOrderersAreMeasuredOnceADayInTheEnd() {
        place(80, 90);
        client.start();
        runFor(Duration.ofDays(2));
        orderers.measured.clear();
        runFor(Duration.ofDays(1));

        assertThat(orderers.measured).containsExactlyInAnyOrder("a:1", "b:2");
    }

    @Test
    void aFailoverGoesToAnotherNearOrdererAtOnce() {
        place(1, 2, 60, 70);
        List<DeliverClient> channels = startChannels(30);
        runFor(3);
        int before = orderers.streams.size();

        orderers.streams.forEach(closing("connection reset")::serve);
        runFor(5);

        assertThat(channels).map(NearOrdererTest::sourceOf).containsOnly("a:1", "b:2");
        assertThat(orderers.dialled().subList(before, orderers.streams.size())).containsOnly("a:1", "b:2");
    }

    @Test
    void aStreamReturnsOnceTheNearOrdererRespondsAgain() {
        place(1, 60);
        client.start();
        runFor(30);
        orderers.roundTrips.put("a:1", Optional::empty);
        orderers.script("a:1", closing("connection refused"));
        List.copyOf(orderers.streams).forEach(closing("connection reset")::serve);
        runFor(1);
        assertThat(time.runUntil(() -> !sourceOf(client).equals("b:2"), Duration.ofMinutes(30)))
                .isFalse();

        place(1, 60);
        runFor(71);
        assertThat(sourceOf(client)).isEqualTo("a:1");
        assertThat(orderers.open()).isOne();
    }

    /** Leaves the client with "b:2", whose line is so full that a measurement times out. */
    private void failOverToAFullLine() {
        orderers.roundTrips.replaceAll((address, any) -> Optional::empty);
        orderers.script("a:1", closing("connection refused"));
        client.start();
        runFor(600);
        assertThat(sourceOf(client)).isEqualTo("b:2");
        orderers.script("a:1", RESPONDING);
    }

    @Test
    void aStreamOnAFullLineReturnsToALocalOrderer() {
        place(1, 60);
        failOverToAFullLine();

        orderers.roundTrips.put("a:1", () -> Optional.of(Duration.ofMillis(1)));
        runFor(71);

        assertThat(sourceOf(client)).isEqualTo("a:1");
    }

    @Test
    void anOrdererThatIsLeftAfterAMissedMeasurementIsReportedIfItIsSilent() {
        place(1, 60);
        failOverToAFullLine();

        orderers.script("b:2", silent -> {});
        orderers.roundTrips.put("a:1", () -> Optional.of(Duration.ofMillis(1)));
        runFor(80);

        assertThat(sourceOf(client)).isEqualTo("a:1");
        assertThat(client.reach().hasLostOrderer()).isTrue();
    }

    @Test
    void aMissedMeasurementMovesNoStreamToAFarOrderer() {
        place(60, 1);
        failOverToAFullLine();

        orderers.roundTrips.put("a:1", () -> Optional.of(Duration.ofMillis(60)));

        assertThat(time.runUntil(() -> !sourceOf(client).equals("b:2"), Duration.ofHours(1)))
                .isFalse();
    }

    @Test
    void aMoveLosesAndRepeatsNoBlock() {
        place(1, 60);
        orderers.script("a:1", closing("connection refused"));
        orderers.script("b:2", ScriptedOrderers.serving(chain.subList(0, 20)));
        client.start();
        time.runUntil(() -> sink.next() > 1, Duration.ofSeconds(5));
        assertThat(sourceOf(client)).isEqualTo("b:2");
        orderers.script("a:1", ScriptedOrderers.serving(chain));
        runFor(5);

        assertThat(sink.numbers()).isEqualTo(numbers(0, 40));
    }

    @Test
    void noisyRoundTripsMoveAStreamAtMostTwiceInADay() {
        SplittableRandom noise = new SplittableRandom(1);
        place(80, 80, 80);
        orderers.roundTrips.replaceAll((address, exact) ->
                () -> exact.get().map(time -> time.plusMillis((long) (20 * noise.nextExponential()))));
        client.start();
        runFor(Duration.ofDays(1));

        assertThat(orderers.streams).hasSizeLessThanOrEqualTo(3);
    }

    @Test
    void aNearOrdererThatLacksTheChannelIsTriedEverMoreRarely() {
        place(1, 60);
        orderers.script("a:1", stream -> stream.tell(listener -> listener.onStatus(Status.NOT_FOUND)));
        client.start();
        runFor(3600);

        assertThat(sourceOf(client)).isEqualTo("b:2");
        assertThat(streamsFrom("a:1")).isBetween(6L, 13L);
    }

    @Test
    void aWorkingStreamIsKeptWhileTheNearOrdererHasNoRoomForIt() {
        place(1, 60);
        orderers.script("a:1", stream -> {
            stream.tell(OrdererStream.Listener::onReached);
            stream.tell(listener -> listener.onStatus(Status.SERVICE_UNAVAILABLE));
        });
        client.start();
        runFor(3600);

        assertThat(streamsFrom("a:1")).isGreaterThan(3);
        assertThat(streamsFrom("b:2")).isOne();
        assertThat(orderers.open()).isOne();

        long refused = streamsFrom("a:1");
        orderers.script("a:1", RESPONDING);
        runFor(700);
        assertThat(sourceOf(client)).isEqualTo("a:1");
        assertThat(streamsFrom("a:1")).isEqualTo(refused + 1);
        assertThat(orderers.open()).isOne();
    }

    @Test
    void blocksThatTheOldStreamBringsDuringAMoveAreNotRepeated() {
        place(1, 60);
        failOverToAFullLine();
        ScriptedOrderers.Stream far = orderers.streams.stream()
                .filter(stream -> stream.endpoint.address().equals("b:2"))
                .findFirst()
                .orElseThrow();
        orderers.script("a:1", near -> {
            far.serveFrom(chain.subList(0, 5));
            node.schedule(Duration.ofMillis(200), () -> near.serveFrom(chain));
        });
        orderers.roundTrips.put("a:1", () -> Optional.of(Duration.ofMillis(1)));
        runFor(71);

        assertThat(far.delivered).isEqualTo(5);
        assertThat(sourceOf(client)).isEqualTo("a:1");
        assertThat(sink.numbers()).isEqualTo(numbers(0, 40));
    }

    @Test
    void aClientThatStopsDuringAMoveLeavesNoStream() {
        place(1, 60);
        failOverToAFullLine();
        orderers.roundTrips.put("a:1", () -> Optional.of(Duration.ofMillis(1)));
        assertThat(time.runUntil(() -> client.reach().isWorking() && orderers.open() == 2, Duration.ofMinutes(2)))
                .isTrue();

        client.stop();
        runFor(60);

        assertThat(orderers.open()).isZero();
    }

    @Test
    void aNearOrdererThatWithholdsBlocksWaitsTwiceAsLongEachTime() {
        place(1, 60);
        client.start();
        runFor(5);
        for (int offence = 0; offence < 3; offence++) {
            assertThat(sourceOf(client)).isEqualTo("a:1");
            orderers.script("b:2", ScriptedOrderers.serving(chain.subList(0, offence + 1)));
            client.check().exists(offence);
            runFor(31);
            assertThat(sink.next()).isEqualTo(offence + 1);

            Duration probation = Duration.ofMinutes(10L << offence);
            assertThat(time.runUntil(() -> sourceOf(client).equals("a:1"), probation.minusMinutes(1)))
                    .isFalse();
            runFor(90);
        }
    }

    @Test
    void witnessesAreAlsoDrawnFromFarOrderers() {
        place(1, 2, 60, 70);
        liars = 1;
        List<DeliverClient> channels = startChannels(30);
        runFor(2);
        channels.forEach(DeliverClient::stop);
        channels.forEach(DeliverClient::start);
        runFor(2);

        assertThat(orderers.streams)
                .filteredOn(stream -> !stream.ended && stream.isOfHeaders())
                .hasSize(30)
                .map(stream -> stream.endpoint.address())
                .contains("c:3", "d:4");
    }
}
