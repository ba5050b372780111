package dev.grapevine.state.deliver;

import static dev.grapevine.state.deliver.ScriptedOrderers.serving;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.DeliveryKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.state.OrdererEndpoint;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which ordering nodes are asked when the channel configuration changes. */
class DeliverEndpointsTest extends DeliverFixture {
    @Test
    void withoutAnyOrdererItWaitsForAConfigurationThatNamesOne() {
        List<OrdererEndpoint> named = endpoints;
        everyOrderer(serving(chain));
        endpoints = List.of();
        client.start();
        runFor(60);
        assertThat(orderers.streams).isEmpty();

        endpoints = named;
        client.configurationApplied();
        runFor(Duration.ofMillis(50));

        assertThat(sink.blocks).isNotEmpty();
    }

    @Test
    void aChangeOfTheOrderersDropsTheStreamAndAsksANewOneAtOnce() {
        everyOrderer(serving(chain.subList(0, 10)));
        client.start();
        runFor(1);

        endpoints = endpoints("d:4");
        everyOrderer(serving(chain));
        client.configurationApplied();
        runFor(Duration.ofMillis(500));

        assertThat(orderers.open()).isEqualTo(1);
        assertThat(orderers.last().endpoint.address()).isEqualTo("d:4");
        assertThat(sink.numbers()).isEqualTo(numbers(0, 40));
        assertThat(metrics.value("deliver_client_failures", "mychannel", "stream-closed"))
                .isZero();
    }

    @Test
    void aChangeOfTrustAloneDropsTheStreamToo() {
        everyOrderer(serving(chain));
        client.start();
        runFor(1);

        endpoints = endpoints.stream()
                .map(endpoint ->
                        new OrdererEndpoint(endpoint.address(), List.of(ByteString.copyFromUtf8("renewed root"))))
                .toList();
        client.configurationApplied();
        runFor(1);

        assertThat(orderers.streams).hasSize(2);
        assertThat(orderers.last().endpoint.tlsRoots()).containsExactly(ByteString.copyFromUtf8("renewed root"));
    }

    @Test
    void aConfigurationThatLeavesTheOrderersAloneLeavesTheStreamAlone() {
        everyOrderer(serving(chain));
        client.start();
        runFor(1);

        client.configurationApplied();
        runFor(10);

        assertThat(orderers.streams).hasSize(1);
    }

    @Test
    void dialsWhereTheLastOverrideOfAnAddressSays() {
        endpoints = endpoints("orderer.example.com:7050");
        OrdererEndpoint elsewhere = endpoints("127.0.0.1:9050").get(0);
        orderers.script("127.0.0.1:9050", serving(chain));
        AddressOverride override =
                new AddressOverride("orderer.example.com:7050", elsewhere.address(), elsewhere.tlsRoots());
        AddressOverride earlier = new AddressOverride(override.from(), "127.0.0.1:8050", List.of());

        client(new DeliverConfig(
                        SettingValues.DEFAULTS.with(DeliveryKeys.ADDRESS_OVERRIDES, List.of(earlier, override))))
                .start();
        runFor(1);

        assertThat(orderers.last().endpoint).isEqualTo(elsewhere);
        assertThat(sink.blocks).hasSize(40);
    }
}
