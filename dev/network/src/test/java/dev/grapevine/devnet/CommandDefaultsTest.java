package dev.grapevine.devnet;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableMap;
import dev.grapevine.devnet.layout.Exposure;
import dev.grapevine.devnet.layout.Layout;
import dev.grapevine.devnet.layout.Topology;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CommandDefaultsTest {
    private static Map<String, String> defaults(String organisation, DevContract... contracts) throws IOException {
        Topology topology = Topology.of(
                List.of("Org1", "Org2"), ImmutableMap.of("mychannel", List.of(), "trade", List.of("Org1")), List.of());
        Layout layout = Layout.of(topology, Path.of("unused"), 7050, Exposure.LOOPBACK, Optional.empty());
        return new CommandDefaults(
                        layout, Stream.of(contracts).map(DevContract::spec).toList())
                .of(layout.organisation(organisation), Optional.empty());
    }

    @Test
    void anAddedChannelIsPreferredByItsMembers() throws IOException {
        DevContract basic = DevContract.ofClassPath("basic");

        assertThat(defaults("Org1", basic).values()).containsExactly("trade", "basic");
        assertThat(defaults("Org2", basic).values()).containsExactly("mychannel", "basic");
    }

    @Test
    void theChannelIsOneThatHasTheContract() throws IOException {
        DevContract bids = DevContract.ofClassPath("bids").withChannels("trade");
        DevContract basic = DevContract.ofClassPath("basic").withChannels("mychannel");

        assertThat(defaults("Org1", basic, bids).values()).containsExactly("mychannel", "basic");
        assertThat(defaults("Org2", bids, basic).values()).containsExactly("mychannel", "basic");
        assertThat(defaults("Org2", bids).values()).containsExactly("mychannel");
    }
}
