package dev.grapevine.state.deliver;

import static dev.grapevine.state.deliver.ScriptedOrderers.closing;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.state.OrdererStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.hyperledger.fabric.protos.common.Status;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** No backoff keeps a peer away from an orderer that works. */
class DeliverBackoffTest extends DeliverFixture {
    private int dialsIn(int seconds) {
        int before = orderers.streams.size();
        runFor(seconds);
        return orderers.streams.size() - before;
    }

    private void failForAnHour(ScriptedOrderers.Script failure) {
        everyOrderer(failure);
        client.start();
        runFor(Duration.ofHours(1));
    }

    @Test
    void aStreamThatHasWorkedWithoutABlockResetsTheBackoff() {
        failForAnHour(stream -> {
            stream.tell(OrdererStream.Listener::onReached);
            node.schedule(Duration.ofSeconds(5), () -> stream.tell(listener -> listener.onClosed("idle")));
        });

        orderers.streams.clear();
        runFor(102);

        assertThat(orderers.streams).filteredOn(stream -> !stream.isOfHeaders()).hasSizeBetween(20, 21);
        assertThat(orderers.streams)
                .as("with one check of each replaced orderer")
                .hasSizeLessThanOrEqualTo(42);
    }

    @Test
    void anUrgentClientDialsEveryOrdererWithinTwoSeconds() {
        client.setUrgent(true);
        failForAnHour(closing("connection refused"));

        int dials = dialsIn(2);

        List<String> dialled = orderers.dialled();
        assertThat(dialled.subList(dialled.size() - dials, dialled.size()))
                .contains("a:1", "b:2", "c:3")
                .hasSizeLessThan(6);
    }

    @Test
    void oneOrdererThatLacksTheChannelDoesNotSlowTheDialsOfTheOthers() {
        client.setUrgent(true);
        failForAnHour(closing("connection refused"));
        orderers.script("a:1", stream -> stream.tell(listener -> listener.onStatus(Status.NOT_FOUND)));

        assertThat(dialsIn(15)).isBetween(28, 31);
    }

    @ParameterizedTest
    @EnumSource(names = {"FORBIDDEN", "NOT_FOUND", "BAD_REQUEST"})
    void aRefusedPeerSparesTheOrderers(Status status) {
        client.setUrgent(true);
        failForAnHour(stream -> stream.tell(listener -> listener.onStatus(status)));

        assertThat(dialsIn(300)).isBetween(9, 12);
    }

    @Test
    void signsOfLifeEndTheWaitButCauseNoFlood() {
        failForAnHour(closing("connection refused"));

        node.every(Duration.ofMillis(10), client::signOfLife);

        assertThat(dialsIn(15)).isBetween(9, 11);
    }

    @Test
    void theTimeOfSilentAttemptsCountsTowardsTheTotalThreshold() {
        client.setUrgent(true);
        failForAnHour(stream ->
                node.schedule(Duration.ofSeconds(3), () -> stream.tell(listener -> listener.onClosed("timeout"))));
        runFor(10);

        assertThat(unreachableAt).hasSize(1);
    }

    @Test
    void streamsThatBreakOffWithinABlockCountAsWorkingOnlyOnce() {
        List<Boolean> changes = new ArrayList<>();
        client.reach().onChange(() -> changes.add(client.reach().isWorking()));

        failForAnHour(stream -> {
            stream.tell(OrdererStream.Listener::onReached);
            node.schedule(Duration.ofSeconds(10), () -> stream.tell(listener -> listener.onBrokenOff("reset")));
        });

        assertThat(changes).containsExactly(true, false);
    }

    @Test
    void anOrdererThatRefusesSlowlyCountsAsWorkingOnlyOnce() {
        List<Boolean> changes = new ArrayList<>();
        client.reach().onChange(() -> changes.add(client.reach().isWorking()));

        failForAnHour(stream -> {
            stream.tell(OrdererStream.Listener::onReached);
            node.schedule(
                    Duration.ofSeconds(1),
                    () -> stream.tell(listener -> listener.onStatus(Status.SERVICE_UNAVAILABLE)));
        });

        assertThat(changes).containsExactly(true, false);
    }

    @ParameterizedTest
    @CsvSource({"35, 2", "45, 4", "60, 7", "120, 19"})
    void aLongElectionDelaysTheNextDialOnlyByAPartOfItsLength(int seconds, int longestDelay) {
        client.setUrgent(true);
        everyOrderer(stream -> stream.tell(listener -> listener.onStatus(Status.SERVICE_UNAVAILABLE)));
        client.start();
        runFor(seconds);

        assertThat(dialsIn(longestDelay)).isPositive();
    }

    @Test
    void orderersWithoutRoomAreDialledOftenOnlyForAsLongAsAnElectionTakes() {
        client.setUrgent(true);
        everyOrderer(ScriptedOrderers.closing("connection refused"));
        client.start();
        runFor(600);
        everyOrderer(stream -> stream.tell(listener -> listener.onStatus(Status.SERVICE_UNAVAILABLE)));
        orderers.streams.clear();

        runFor(25);
        assertThat(orderers.streams).hasSizeGreaterThan(40);

        runFor(10);
        orderers.streams.clear();
        runFor(600);
        assertThat(orderers.streams).hasSizeBetween(20, 60);
        assertThat(client.reach().failures()).contains("General.Limits.Concurrency.DeliverService");
    }
}
