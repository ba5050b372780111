package dev.grapevine.devnet.contract;

import dev.grapevine.chaincode.connection.ServiceAddress;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.launch.Instance;
import dev.grapevine.devnet.layout.Layout;
import dev.grapevine.devnet.runner.PeerSpec;
import dev.grapevine.devnet.support.Outcomes;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The port at which one process of a contract may listen as a service, instead of dialling the network. */
record ServicePort(PackageId id, int port) {
    private static final Duration LONGEST_START = Duration.ofMinutes(5);

    /** Returns the variables that the shims, Fabric's manual and its samples use for a service. */
    Map<String, String> variables() {
        Map<String, String> variables = new HashMap<>();
        for (String name : List.of("CHAINCODE_SERVER_ADDRESS", "CHAINCODE_ADDRESS", "CORE_CHAINCODE_ADDRESS")) {
            variables.put(name, address().toString());
        }
        for (String name : List.of("CHAINCODE_ID", "CHAINCODE_CCID", "CORE_CHAINCODE_ID")) {
            variables.put(name, id.text());
        }
        variables.put("CHAINCODE_SERVER_PORT", Integer.toString(port));
        variables.put("CHAINCODE_TLS_DISABLED", "true");
        return variables;
    }

    /** Waits until the process listens, and completes {@code ready} with the stream to it. Returns early if that is done otherwise. */
    void dial(ContractHost host, CompletableFuture<ChaincodeStream> ready) throws IOException {
        if (!Outcomes.holdsWithin(LONGEST_START, () -> ready.isDone() || isOpen()) || ready.isDone()) {
            return;
        }
        Instance call = host.dialer().dial(id, new ServiceAddress(address(), LONGEST_START, Optional.empty()));
        ChaincodeStream stream = Outcomes.awaitUnlimited(call.ready());
        if (!ready.complete(stream)) {
            stream.end("the contract has been stopped, or has dialled too");
        }
    }

    private Endpoint address() {
        return new Endpoint(PeerSpec.LOOPBACK, port);
    }

    private boolean isOpen() {
        try (Socket probe = new Socket(Proxy.NO_PROXY)) {
            probe.connect(Layout.onLoopback(port));
            return true;
        } catch (IOException nobodyListens) {
            return false;
        }
    }
}
