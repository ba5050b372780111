package dev.grapevine.interop.coexistence;

import dev.grapevine.interop.lab.Command;
import dev.grapevine.interop.lab.FabricNetwork;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Cuts routes to the orderers in the run's network namespace. All processes share one address, so their group IDs tell them apart. */
record Routes(FabricNetwork network) {
    static final int MEMBER = 4241;
    static final int GO_PEERS = 4242;

    void cut(int group) {
        String ports = network.ordering().names().stream()
                .map(name -> network.ordering().address(name).replaceFirst(".*:", ""))
                .collect(Collectors.joining(", "));
        nft("""
            add table inet lab
            add chain inet lab out { type filter hook output priority 0; }
            add rule inet lab out meta skgid %d tcp dport { %s } reject with tcp reset
            """.formatted(group, ports));
    }

    void restore() {
        nft("delete table inet lab");
    }

    private void nft(String commands) {
        Command.succeed(network.folder(), Map.of(), List.of("nft", commands));
    }
}
