package dev.grapevine.cli.channel;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.client.CallerOptions;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.OrdererClient;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.Output;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.ledger.compose.DefinedChaincode;
import dev.grapevine.proto.ChannelId;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Submits transactions to an ordering service. */
@Command(
        name = "submit",
        description = {
            "Submit test transactions to an ordering service as fast as it accepts them. Each writes"
                    + " random bytes to its own key.",
            "No chaincode runs: this command builds the transactions and endorses them with the keys"
                    + " of --endorser. They are valid if the endorsers satisfy the policy and the chaincode is"
                    + " defined (--define). Invalid transactions are stored too, but change no state."
        },
        mixinStandardHelpOptions = true)
public final class SubmitCommand implements Callable<Integer> {
    private static final int MAX_BYTES = 90 << 20;

    @Spec
    private CommandSpec spec;

    @Mixin
    private CallerOptions caller;

    @Mixin
    private Output output;

    @Mixin
    private ChannelOption channel;

    @Option(
            names = {"-o", "--orderer"},
            paramLabel = "HOST:PORT",
            defaultValue = "localhost:7050",
            description = "The ordering service (${DEFAULT-VALUE}).")
    private String orderer = "";

    @Option(
            names = {"--transactions", "--count"},
            paramLabel = "N",
            defaultValue = "1",
            description = "Number of transactions (${DEFAULT-VALUE}).")
    private long count;

    @Option(
            names = {"--transaction-bytes", "--bytes"},
            paramLabel = "BYTES",
            defaultValue = "1000",
            description = "Random bytes in each transaction, excluding headers and signatures (${DEFAULT-VALUE}).")
    private int bytes;

    @Option(
            names = {"-n", "--chaincode"},
            paramLabel = "NAME",
            defaultValue = "load",
            description = "The chaincode namespace to write to (${DEFAULT-VALUE}).")
    private String chaincode = "";

    @Option(
            names = "--endorser",
            paramLabel = "MSPID=MSPDIR",
            description = "An endorsing peer's MSP ID and its MSP directory, including the private key. Repeatable.")
    private Map<String, Path> endorsers = Map.of();

    @Option(
            names = "--define",
            description = "Only submit the chaincode definition. The chaincode's transactions are valid from the"
                    + " next block on.")
    private boolean define;

    @Override
    public Integer call() {
        if (count < 1 || bytes < 0 || bytes > MAX_BYTES) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--transactions must be at least 1 and --transaction-bytes between 0 and " + MAX_BYTES);
        }
        List<SigningIdentity> keys = new ArrayList<>();
        endorsers.forEach(
                (mspId, folder) -> keys.add(CallerOptions.load(mspId, folder, SignatureProvider.bouncyCastle())));
        DefinedChaincode writer =
                new DefinedChaincode(new ChannelId(channel.name()), chaincode, caller.identity(), keys);
        long begun = System.nanoTime();
        try (Connection connection = caller.open(orderer);
                OrdererClient client = new OrdererClient(connection)) {
            if (define) {
                client.submit(writer.definition());
                client.finish();
                output.print(
                        Json.object().put("channel", channel.name()).put("defined", chaincode),
                        "%s accepted the definition of chaincode %s".formatted(orderer, chaincode));
                return 0;
            }
            output.during(() -> client.acknowledged() + " of " + count + " accepted", () -> submit(client, writer));
        }
        report(Duration.ofNanos(System.nanoTime() - begun).toMillis());
        return 0;
    }

    private void submit(OrdererClient client, DefinedChaincode writer) {
        SecureRandom random = new SecureRandom();
        byte[] data = new byte[bytes];
        for (long sent = 0; sent < count; sent++) {
            random.nextBytes(data);
            client.submit(writer.transaction(writer.changes().write("key" + sent, ByteString.copyFrom(data))));
        }
        client.finish();
    }

    private void report(long milliseconds) {
        output.print(
                Json.object()
                        .put("channel", channel.name())
                        .put("accepted", count)
                        .put("bytes", bytes)
                        .put("milliseconds", milliseconds),
                "%s accepted %d transactions of %d bytes in %d ms".formatted(orderer, count, bytes, milliseconds));
    }
}
