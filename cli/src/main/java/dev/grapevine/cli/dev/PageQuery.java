package dev.grapevine.cli.dev;

import dev.grapevine.devnet.DevNetwork;
import dev.grapevine.devnet.support.Outcomes;
import dev.grapevine.ledger.access.ChannelLedger;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The parameters of a request that reads a ledger. A missing parameter is empty. */
record PageQuery(DevNetwork network, Map<String, String> parameters) {
    String get(String name) {
        return parameters.getOrDefault(name, "");
    }

    ChannelLedger ledger() {
        return network.ledger(get("channel"), get("organisation"));
    }

    static <T> T await(CompletableFuture<T> read) throws IOException {
        return Outcomes.await(read, "the ledger");
    }
}
