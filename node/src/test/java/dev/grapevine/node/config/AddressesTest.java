package dev.grapevine.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.grapevine.base.ChildJvm;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class AddressesTest {
    private static final String IN_A_NEW_NETWORK = """
            exec unshare --map-root-user --net sh -ec '
              ip link add one index 10 type veth peer name two index 11
              ip address add 192.0.2.5/24 dev one
              ip address add 192.0.2.6/24 dev one
              ip address add 198.51.100.1/24 dev two
              echo prepared
              exec "$@"' sh "$@"
            """;

    /** Runs in the network namespace. */
    public static void main(String[] arguments) {
        Settings settings = new Settings(Map.of("peer.address", "0.0.0.0:7051"), Map.of(), Path.of("core.yaml"));
        System.out.println("advertised " + Addresses.advertised(settings));
    }

    @Test
    void advertisesTheFirstAddressOfTheFirstInterfaceAsAGoPeerDoes() throws Exception {
        String output = ChildJvm.of(getClass())
                .under(List.of("sh", "-c", IN_A_NEW_NETWORK, "sh"))
                .run()
                .output();

        assumeTrue(output.contains("prepared"), "this user cannot set up a network namespace: " + output);
        assertThat(output).contains("advertised 192.0.2.5:7051");
    }

    @Test
    @Tag("full")
    void advertisesAnIpv6AddressWithoutItsZone() throws Exception {
        String script = """
                exec unshare --map-root-user --net sh -ec '
                  ip link add one type veth peer name two
                  ip address add fd00::2/64 dev one nodad
                  echo prepared
                  exec "$@"' sh "$@"
                """;
        String output = ChildJvm.of(getClass())
                .under(List.of("sh", "-c", script, "sh"))
                .run()
                .output();

        assumeTrue(output.contains("prepared"), "this user cannot set up an IPv6 network namespace: " + output);
        assertThat(output).contains("advertised [fd00:0:0:0:0:0:0:2]:7051");
    }
}
