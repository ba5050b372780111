package dev.grapevine.state.deliver;

import static dev.grapevine.state.deliver.ScriptedOrderers.closing;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.state.OrdererStream;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class LostOrderersTest extends DeliverFixture {
    private static final ScriptedOrderers.Script RESPONDING = stream -> stream.tell(OrdererStream.Listener::onReached);

    private String breakTheStream(ScriptedOrderers.Script afterwards) {
        everyOrderer(RESPONDING);
        client.start();
        runFor(1);
        String address = client.source().orElseThrow().address();
        orderers.script(address, afterwards);
        closing("connection reset").serve(orderers.last());
        return address;
    }

    @Test
    void aLostOrdererIsNamedUntilItResponds() {
        String lost = breakTheStream(closing("connection refused"));
        runFor(600);
        assertThat(client.reach().hasLostOrderer()).isTrue();
        assertThat(client.reach().failures()).isEqualTo(lost + ": connection refused");
        assertThat(orderers.streams).hasSizeLessThan(30);

        everyOrderer(RESPONDING);
        runFor(31);
        assertThat(client.reach().hasLostOrderer()).isFalse();
        assertThat(orderers.open()).isOne();
    }

    @Test
    void anOrdererThatFallsSilentWhileOthersHaveBlocksIsLost() {
        everyOrderer(RESPONDING);
        client.start();
        runFor(1);
        everyOrderer(ScriptedOrderers.serving(chain));
        orderers.script(client.source().orElseThrow().address(), closing("no response"));
        client.check().exists(3);
        runFor(60);

        assertThat(client.reach().hasLostOrderer()).isTrue();
    }

    @Test
    void aSilentOrdererIsNamedBeforeItsCheckTimesOut() {
        String lost = breakTheStream(stream -> {});

        assertThat(time.runUntil(client.reach()::hasLostOrderer, Duration.ofSeconds(1)))
                .isFalse();
        runFor(3);
        assertThat(client.reach().failures()).isEqualTo(lost + ": no response so far");
    }

    @Test
    void aBrokenConnectionIsNoLoss() {
        breakTheStream(RESPONDING);

        assertThat(time.runUntil(client.reach()::hasLostOrderer, Duration.ofMinutes(1)))
                .isFalse();
    }

    @Test
    void anOrdererThatHasNeverServedIsNoLoss() {
        everyOrderer(closing("no route"));
        client.start();
        runFor(10);
        orderers.script("a:1", RESPONDING);

        assertThat(time.runUntil(client.reach()::hasLostOrderer, Duration.ofMinutes(1)))
                .isFalse();
        assertThat(client.reach().isWorking()).isTrue();
    }

    @Test
    void aRemovedOrdererIsForgotten() {
        breakTheStream(closing("connection refused"));
        runFor(10);
        endpoints = List.of(client.source().orElseThrow());
        client.configurationApplied();
        int before = orderers.streams.size();
        runFor(60);

        assertThat(client.reach().hasLostOrderer()).isFalse();
        assertThat(orderers.streams).hasSize(before + 1);
    }
}
