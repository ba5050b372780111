package dev.grapevine.interop.chaincode;

import dev.grapevine.cli.demo.NodeProcess;
import dev.grapevine.interop.lab.Command;
import dev.grapevine.ledger.archive.ObjectStore;
import dev.grapevine.node.Await;
import dev.grapevine.node.config.Settings;
import dev.grapevine.s3.SdkProvider;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** SeaweedFS on loopback, with one bucket and one user. */
final class SeaweedFs implements AutoCloseable {
    /** The property with the path of the program {@code weed}. */
    static final String PROGRAM = "interop.weed";

    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final Path directory;
    private final NodeProcess process;
    private final Map<String, String> variables;
    private final ObjectStore bucket;

    /** @param folder receives the directory {@code seaweedfs}, and has a directory {@code logs} */
    SeaweedFs(Path folder) throws IOException {
        directory = Files.createDirectories(folder.resolve("seaweedfs"));
        Path users = Files.writeString(directory.resolve("users.json"), """
            {"identities": [{"name": "peers", "credentials": [{"accessKey": "access", "secretKey": "secret"}], "actions": ["Read", "Write", "List"]}]}
            """);
        variables = Map.of(
                "CORE_LEDGER_RETENTION_S3_BUCKET", "blocks",
                "CORE_LEDGER_RETENTION_S3_PREFIX", "org1",
                "CORE_LEDGER_RETENTION_S3_ENDPOINT", "http://127.0.0.1:17833",
                "CORE_LEDGER_RETENTION_S3_ACCESSKEYFILE",
                        Files.writeString(directory.resolve("access"), "access").toString(),
                "CORE_LEDGER_RETENTION_S3_SECRETKEYFILE",
                        Files.writeString(directory.resolve("secret"), "secret").toString());
        bucket = new SdkProvider().open(new Settings(Map.of(), variables, directory.resolve("core.yaml")));
        process = new NodeProcess(
                "SeaweedFS",
                List.of(
                        System.getProperty(PROGRAM),
                        "server",
                        "-dir=" + directory,
                        "-ip=127.0.0.1",
                        "-master.telemetry=false",
                        "-master.port=17830",
                        "-master.volumeSizeLimitMB=64",
                        "-volume.port=17831",
                        "-volume.max=32",
                        "-volume.minFreeSpace=0",
                        "-filer.port=17832",
                        "-s3",
                        "-s3.port=17833",
                        "-s3.port.iceberg=0",
                        "-s3.config=" + users),
                Map.of(),
                folder.resolve("logs/seaweedfs.log"));
    }

    /** Starts the server for the first time, and creates the bucket. */
    void create() {
        process.start();
        Await.until(
                PATIENCE,
                "SeaweedFS reports that the bucket is missing",
                () -> failure().startsWith("the S3 bucket does not exist"));
        Command.succeed(
                directory,
                Map.of(),
                List.of(
                        "sh",
                        "-c",
                        "echo s3.bucket.create -name blocks | \"$0\" shell -master=127.0.0.1:17830",
                        System.getProperty(PROGRAM)));
        awaitWritable();
    }

    void restart() {
        process.start();
        awaitWritable();
    }

    private void awaitWritable() {
        Await.until(PATIENCE, "SeaweedFS stores objects", () -> failure().isEmpty());
    }

    private String failure() {
        try {
            bucket.list("probes");
            put("probes/probe", new byte[10_000]);
            return "";
        } catch (IOException e) {
            return e.getMessage();
        }
    }

    /** Returns the variables that make a peer use the bucket. */
    Map<String, String> variables() {
        return variables;
    }

    List<String> list(String path) {
        try {
            return bucket.list(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Flips a bit in the middle of each object in a directory. */
    void corrupt(String path) throws IOException {
        for (String object : list(path)) {
            String name = path + "/" + object;
            try (InputStream in = bucket.read(name, 0, bucket.size(name).orElseThrow())) {
                byte[] bytes = in.readAllBytes();
                bytes[bytes.length / 2] ^= 1;
                put(name, bytes);
            }
        }
    }

    private void put(String name, byte[] bytes) throws IOException {
        bucket.put(name, new ObjectStore.Content() {
            @Override
            public long size() {
                return bytes.length;
            }

            @Override
            public InputStream open() {
                return new ByteArrayInputStream(bytes);
            }
        });
    }

    void kill() {
        process.kill();
    }

    @Override
    public void close() {
        kill();
        bucket.close();
    }
}
