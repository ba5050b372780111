package dev.grapevine.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Output;
import dev.grapevine.proto.admin.LedgerOperation;
import dev.grapevine.proto.admin.OperationReport;
import java.util.function.Consumer;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The node to call, who calls, and where the answer goes. */
public final class ConnectionOptions {
    @Option(
            names = "--peer",
            paramLabel = "HOST:PORT",
            defaultValue = "${env:CORE_PEER_ADDRESS:-localhost:7051}",
            description = "The node to call (CORE_PEER_ADDRESS; ${DEFAULT-VALUE}).")
    private String address = "";

    @Option(
            names = "--tls-server-name",
            paramLabel = "HOST",
            defaultValue = "${env:CORE_PEER_TLS_SERVERHOSTOVERRIDE:-}",
            description =
                    "The host in that node's TLS certificate, if its port is forwarded (CORE_PEER_TLS_SERVERHOSTOVERRIDE).")
    private String serverName = "";

    @Mixin
    private CallerOptions caller = new CallerOptions();

    @Mixin
    private Output output = new Output();

    /** The address given with --peer. */
    public String address() {
        return address;
    }

    public Output output() {
        return output;
    }

    /** Prints the result in the form that was asked for. */
    public void print(JsonNode forPrograms, String forPeople) {
        output.print(forPrograms, forPeople);
    }

    /** Opens a connection to another node, as the same caller. */
    public Connection open(String other) {
        return caller.open(other, other.equals(address) ? serverName : "");
    }

    /** Asks the node, and tells on stderr if it takes a while. */
    public <T> T ask(Function<Connection, T> question) {
        try (Connection connection = open(address)) {
            return output.during(() -> "waiting for " + address, () -> question.apply(connection));
        } catch (CommandFailure failure) {
            caller.checked();
            throw failure;
        }
    }

    /** Runs a long operation on the peer's ledgers, prints its progress on stderr, and returns its result. */
    public OperationReport operate(LedgerOperation.Builder wanted) {
        try (Connection connection = open(address)) {
            return output.following(
                    "waiting for " + address, progress -> new AdminClient(connection).operate(wanted, progress));
        } catch (CommandFailure failure) {
            caller.checked();
            throw failure;
        }
    }

    /** Has the node do something, and tells on stderr if it takes a while. */
    public void tell(Consumer<Connection> request) {
        ask(connection -> {
            request.accept(connection);
            return true;
        });
    }
}
