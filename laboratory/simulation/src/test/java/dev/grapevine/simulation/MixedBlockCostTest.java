package dev.grapevine.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.DeliveryKeys;
import dev.grapevine.base.settings.ElectionKeys;
import dev.grapevine.base.settings.ExtensionKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.comm.memory.Frame;
import dev.grapevine.proto.MalformedMessageException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.hyperledger.fabric.protos.gossip.GossipMessage.ContentCase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cost of a block for an organisation with some plain Fabric peers, whoever has it from the ordering service. */
@Tag("full")
class MixedBlockCostTest {
    private static final int PEERS = 30;
    private static final int PLAIN = 3;
    private static final int BLOCKS = 40;

    private int pushes;

    private void see(ByteString frame) {
        try {
            pushes += Frame.parse(frame).type() == ContentCase.DATA_MSG ? 1 : 0;
        } catch (MalformedMessageException e) {
            throw new IllegalStateException("a peer sent what is no message", e);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void itIsSentOnceToEachPeerAndByPlainPeersToThreeMore(boolean plainLeader) {
        AtomicInteger added = new AtomicInteger();
        int leader = plainLeader ? 0 : PLAIN;
        Scenario scenario = Scenario.running(3, PEERS, settings -> {
            int number = added.getAndIncrement();
            SettingValues own = settings.with(ExtensionKeys.EXTENSIONS, number >= PLAIN)
                    .with(ElectionKeys.USE_LEADER_ELECTION, false);
            return number == leader
                    ? own.with(ElectionKeys.ORG_LEADER, true).with(DeliveryKeys.BLOCK_GOSSIP_ENABLED, true)
                    : own;
        });
        scenario.network().observe(this::see);

        Duration untilTheLastHasIt = Duration.ZERO;
        for (int block = 0; block < BLOCKS; block++) {
            scenario.order(1);
            Duration begun = scenario.network().now();
            scenario.allBlocksArriveWithin(Duration.ofSeconds(1));
            untilTheLastHasIt = untilTheLastHasIt.plus(scenario.network().now().minus(begun));
            scenario.network().run(Duration.ofMillis(500));
        }

        assertThat(pushes / (double) BLOCKS).isLessThan(PEERS - 1 + 3 * PLAIN + 1);
        assertThat(untilTheLastHasIt.dividedBy(BLOCKS)).isLessThan(Duration.ofMillis(35));
    }
}
