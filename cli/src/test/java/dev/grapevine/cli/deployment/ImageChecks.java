package dev.grapevine.cli.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Both images must pass these checks. */
final class ImageChecks {
    /** With this variable, the JVM says where each class comes from. */
    static final String CLASS_LOG = "JAVA_TOOL_OPTIONS=-Xlog:class+load";

    /** Each of these commands makes the CDS archive unusable. */
    static final List<String> SPOILERS = List.of(
            "rm root/opt/grapevine/classes.jsa",
            "echo damaged >root/opt/grapevine/classes.jsa",
            "touch root/opt/grapevine/lib/guava-*.jar");

    private ImageChecks() {}

    /** The last class shows that the native signature provider works. */
    static void assertUsedTheArchive(String log) {
        assertThat(Stream.of(
                        "dev.grapevine.peer.GossipPeer",
                        "org.rocksdb.RocksDB",
                        "io.grpc.netty.shaded.io.netty.channel.epoll.EpollServerSocketChannel",
                        "io.grpc.netty.shaded.io.netty.handler.ssl.OpenSslServerContext",
                        "com.amazon.corretto.crypto.provider.EvpSignature"))
                .allMatch(type -> log.contains(type + " source: shared objects file"));
        assertThat(log.lines().filter(line -> line.contains(" WARN "))).isEmpty();
        assertThat(log.lines().filter(line -> line.contains("symmetric.AES$Mappings")))
                .as("a part of the full provider of Bouncy Castle")
                .isEmpty();
    }

    static void assertHasOnlyItsOwnNativeLibraries(Container.Image image) throws IOException {
        List<String> libraries = new ArrayList<>();
        try (Stream<Path> jars = Files.list(image.root().resolve("opt/grapevine/lib"))) {
            for (Path jar : jars.toList()) {
                try (ZipFile entries = new ZipFile(jar.toFile())) {
                    entries.stream()
                            .map(ZipEntry::getName)
                            .filter(name -> name.matches(".*\\.(so|a|dll|jnilib|dylib)"))
                            .forEach(libraries::add);
                }
            }
        }
        String processor = System.getProperty("os.arch").equals("amd64") ? "x86" : "aarch";
        assertThat(libraries)
                .as("JNA's library, and Netty's for TLS and epoll")
                .hasSize(3)
                .allMatch(name -> name.contains(processor) && name.endsWith(".so"));
    }
}
