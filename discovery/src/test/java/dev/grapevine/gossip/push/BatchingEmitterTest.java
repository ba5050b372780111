package dev.grapevine.gossip.push;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.GossipKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.proto.SignedGossipMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.junit.jupiter.api.Test;

class BatchingEmitterTest {
    private final VirtualTime time = new VirtualTime(1);
    private final List<List<PushedMessage>> rounds = new ArrayList<>();

    private BatchingEmitter emitter(SettingValues config) {
        return new BatchingEmitter(time.newNode(), config, rounds::add);
    }

    private static PushedMessage message(int size) {
        return new PushedMessage(
                SignedGossipMessage.unsigned(GossipMessage.newBuilder()
                        .setChannel(ByteString.copyFrom(new byte[size]))
                        .build()),
                null);
    }

    @Test
    void gathersForTheBurstLatencyThenEmitsTogether() {
        BatchingEmitter emitter = emitter(SettingValues.DEFAULTS);
        emitter.add(message(1));
        emitter.add(message(2));

        time.runFor(Duration.ofMillis(9));
        assertThat(emitter.size()).isEqualTo(2);
        assertThat(rounds).isEmpty();

        time.runFor(Duration.ofMillis(1));
        assertThat(rounds).hasSize(1);
        assertThat(rounds.get(0)).hasSize(2);
        assertThat(emitter.size()).isZero();
    }

    @Test
    void emitsAtOnceWhenTheBurstIsFull() {
        BatchingEmitter emitter = emitter(SettingValues.DEFAULTS
                .with(GossipKeys.MAX_PROPAGATION_BURST_LATENCY, Duration.ofSeconds(1))
                .with(GossipKeys.MAX_PROPAGATION_BURST_SIZE, 3)
                .with(GossipKeys.PROPAGATE_ITERATIONS, 1)
                .with(GossipKeys.PROPAGATE_PEER_NUM, 3));

        emitter.add(message(1));
        emitter.add(message(2));
        emitter.add(message(3));

        assertThat(rounds).hasSize(1);
    }

    @Test
    void emitsEachMessageTheConfiguredNumberOfTimesThenDiscardsIt() {
        BatchingEmitter emitter = emitter(SettingValues.DEFAULTS
                .with(GossipKeys.MAX_PROPAGATION_BURST_LATENCY, Duration.ofMillis(10))
                .with(GossipKeys.MAX_PROPAGATION_BURST_SIZE, 10)
                .with(GossipKeys.PROPAGATE_ITERATIONS, 3)
                .with(GossipKeys.PROPAGATE_PEER_NUM, 3));
        emitter.add(message(1));

        time.runFor(Duration.ofSeconds(1));

        assertThat(rounds).hasSize(3);
        assertThat(emitter.size()).isZero();
    }

    @Test
    void emitsAtOnceWhenTheBytesAreUsedUpWhateverTheIterations() {
        BatchingEmitter emitter = emitter(SettingValues.DEFAULTS
                .with(GossipKeys.MAX_PROPAGATION_BURST_LATENCY, Duration.ofSeconds(1))
                .with(GossipKeys.MAX_PROPAGATION_BURST_SIZE, 1000)
                .with(GossipKeys.PROPAGATE_ITERATIONS, 5)
                .with(GossipKeys.PROPAGATE_PEER_NUM, 3));

        emitter.add(message(40 << 20));
        emitter.add(message(40 << 20));

        assertThat(rounds).hasSize(1);
        assertThat(emitter.size()).isZero();
    }

    @Test
    void emitsNothingAfterItWasStopped() {
        BatchingEmitter emitter = emitter(SettingValues.DEFAULTS);
        emitter.add(message(1));

        emitter.stop();
        emitter.add(message(2));
        time.runFor(Duration.ofSeconds(1));

        assertThat(rounds).isEmpty();
    }

    @Test
    void runsNoTimerWhileNothingIsGathered() {
        BatchingEmitter emitter = emitter(SettingValues.DEFAULTS);
        assertThat(time.step()).isFalse();

        emitter.add(message(1));
        time.runFor(Duration.ofMillis(10));

        assertThat(time.step()).isFalse();
    }

    @Test
    void aWrongValueIsRefusedByItsKey() {
        assertThatThrownBy(() -> SettingValues.DEFAULTS
                        .with(GossipKeys.MAX_PROPAGATION_BURST_LATENCY, Duration.ofMillis(10))
                        .with(GossipKeys.MAX_PROPAGATION_BURST_SIZE, 10)
                        .with(GossipKeys.PROPAGATE_ITERATIONS, 1)
                        .with(GossipKeys.PROPAGATE_PEER_NUM, 0))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("peer.gossip.propagatePeerNum is 0");
        assertThatThrownBy(() -> SettingValues.DEFAULTS
                        .with(GossipKeys.MAX_PROPAGATION_BURST_LATENCY, Duration.ZERO)
                        .with(GossipKeys.MAX_PROPAGATION_BURST_SIZE, 10)
                        .with(GossipKeys.PROPAGATE_ITERATIONS, 1)
                        .with(GossipKeys.PROPAGATE_PEER_NUM, 3))
                .hasMessageContaining("peer.gossip.maxPropagationBurstLatency");
    }
}
