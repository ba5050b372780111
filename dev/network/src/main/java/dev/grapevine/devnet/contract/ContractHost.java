package dev.grapevine.devnet.contract;

import dev.grapevine.chaincode.connection.ChaincodeDialer;
import dev.grapevine.chaincode.server.ChaincodeServer;
import dev.grapevine.devnet.layout.DataDirectory;
import dev.grapevine.devnet.layout.Layout;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * The resources that the contracts of a network share.
 *
 * @param server the server that contracts dial, without TLS
 * @param dialer connects to the contracts that listen
 * @param threads gives each task a thread of its own
 * @param output receives the lines for the developer
 */
record ContractHost(
        Layout layout,
        DataDirectory data,
        ChaincodeServer server,
        ChaincodeDialer dialer,
        Executor threads,
        Consumer<String> output) {
    ContractHost withoutOutput() {
        return new ContractHost(layout, data, server, dialer, threads, line -> {});
    }
}
