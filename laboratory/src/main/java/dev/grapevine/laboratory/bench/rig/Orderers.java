package dev.grapevine.laboratory.bench.rig;

import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.OrdererClient;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.cli.demo.NodeProcess;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.common.Envelope;
import org.jspecify.annotations.Nullable;

/** Starts an orderer with chains that have only their genesis blocks. */
public final class Orderers {
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final Duration RETRY = Duration.ofMillis(100);

    /** An orderer that runs until it is closed. */
    public interface Running extends AutoCloseable {
        @Override
        void close();

        /** Stops the orderer, and starts it with the chain that it had. */
        void restart() throws IOException;

        /** Returns the orderer's process, unless it runs in this one. */
        default Optional<ProcessHandle> process() {
            return Optional.empty();
        }
    }

    private Orderers() {}

    /** Starts Fabric's orderer if its binary is given, and otherwise the development orderer. */
    public static Running start(@Nullable String program, ValidChains chain, Endpoint listen, Path directory)
            throws IOException {
        return program == null ? development(chain, listen, directory) : fabric(program, chain, listen, directory);
    }

    /** Submits a channel's first transaction. Fabric's orderer refuses transactions until it has elected itself. */
    public static void orderFirst(Connection connection, Envelope definition) {
        Await.success("the orderer has not accepted the chaincode's definition", RETRY, () -> {}, () -> {
            try (OrdererClient client = new OrdererClient(connection)) {
                client.submit(definition);
                client.finish();
            }
        });
    }

    /** Starts the development orderer in this process. */
    private static Running development(ValidChains chain, Endpoint listen, Path directory) throws IOException {
        chain.storeGenesisBlocks(directory);
        return new Running() {
            private RunningOrderer orderer = new RunningOrderer(chain, listen, directory);

            @Override
            public void restart() throws IOException {
                close();
                orderer = new RunningOrderer(chain, listen, directory);
            }

            @Override
            public void close() {
                orderer.close();
            }
        };
    }

    /** Starts Fabric's orderer, which finds its {@code orderer.yaml} in {@code FABRIC_CFG_PATH}. */
    private static Running fabric(String program, ValidChains chain, Endpoint listen, Path directory)
            throws IOException {
        int adminPort = Ports.free();
        NodeProcess process = new NodeProcess(
                "the orderer",
                Linux.mortal(List.of(program)),
                variables(chain, listen, directory, adminPort),
                Files.createDirectories(directory).resolve("log"));
        process.start();
        try {
            for (ChannelId channel : chain.channels()) {
                byte[] genesis = Input.read(chain.genesis(channel)).toByteArray();
                Await.until("the orderer has not joined the channel", () -> {
                    if (!process.isAlive()) {
                        throw new CommandFailure("the orderer has exited; its log says:\n" + process.lastWords());
                    }
                    return join(adminPort, genesis);
                });
            }
        } catch (RuntimeException e) {
            process.kill();
            throw e;
        }
        return new Running() {
            @Override
            public void restart() {
                close();
                process.start();
            }

            @Override
            public void close() {
                process.stop();
            }

            @Override
            public Optional<ProcessHandle> process() {
                return Optional.of(process.handle());
            }
        };
    }

    private static Map<String, String> variables(ValidChains chain, Endpoint endpoint, Path directory, int adminPort)
            throws IOException {
        return """
            ORDERER_GENERAL_LISTENADDRESS=%1$s
            ORDERER_GENERAL_LISTENPORT=%2$d
            ORDERER_GENERAL_LOCALMSPID=%3$s
            ORDERER_GENERAL_LOCALMSPDIR=%4$s/msp
            ORDERER_GENERAL_TLS_ENABLED=true
            ORDERER_GENERAL_TLS_CERTIFICATE=%4$s/tls/server.crt
            ORDERER_GENERAL_TLS_PRIVATEKEY=%4$s/tls/server.key
            ORDERER_GENERAL_TLS_ROOTCAS=[%4$s/tls/ca.crt]
            ORDERER_GENERAL_BOOTSTRAPMETHOD=none
            ORDERER_CHANNELPARTICIPATION_ENABLED=true
            ORDERER_FILELEDGER_LOCATION=%5$s/ledger
            ORDERER_CONSENSUS_WALDIR=%5$s/wal
            ORDERER_CONSENSUS_SNAPDIR=%5$s/snapshots
            ORDERER_ADMIN_LISTENADDRESS=127.0.0.1:%6$d
            ORDERER_ADMIN_TLS_ENABLED=false
            ORDERER_OPERATIONS_LISTENADDRESS=127.0.0.1:%7$d
            """.formatted(
                        endpoint.host(),
                        endpoint.port(),
                        chain.network().orderer().mspId(),
                        chain.network().orderer().directory(),
                        directory,
                        adminPort,
                        Ports.free())
                .lines()
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(variable -> variable[0], variable -> variable[1]));
    }

    /** Posts the genesis block to the channel participation API, and returns false if the orderer does not listen yet. */
    private static boolean join(int adminPort, byte[] genesis) {
        String boundary = UUID.randomUUID().toString();
        try {
            HttpURLConnection http =
                    (HttpURLConnection) URI.create("http://127.0.0.1:" + adminPort + "/participation/v1/channels")
                            .toURL()
                            .openConnection(Proxy.NO_PROXY);
            http.setReadTimeout(TIMEOUT_MILLIS);
            http.setDoOutput(true);
            http.setRequestProperty("Accept", "application/json");
            http.setRequestProperty("Content-Type", "multipart/form-data; boundary=" + boundary);
            try (OutputStream body = http.getOutputStream()) {
                String disposition = "Content-Disposition: form-data; name=\"config-block\"; filename=\"genesis\"";
                body.write(("--" + boundary + "\r\n" + disposition + "\r\n\r\n").getBytes(StandardCharsets.UTF_8));
                body.write(genesis);
                body.write(("\r\n--" + boundary + "--\r\n").getBytes(StandardCharsets.UTF_8));
            }
            if (http.getResponseCode() != HttpURLConnection.HTTP_CREATED) {
                throw new CommandFailure("the orderer refused the channel with HTTP status " + http.getResponseCode());
            }
            return true;
        } catch (ConnectException notListening) {
            return false;
        } catch (IOException e) {
            throw new CommandFailure("cannot join the orderer to the channel", e);
        }
    }
}
