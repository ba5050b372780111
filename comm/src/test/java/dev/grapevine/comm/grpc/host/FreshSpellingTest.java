package dev.grapevine.comm.grpc.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.ChildJvm;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class FreshSpellingTest {
    private static final String HOST = "peer0.Example.com";

    @Test
    void noSpellingRecursWhileTheJvmCachesIt() {
        assertThat(LongStream.range(-80, 80)
                        .mapToObj(step ->
                                FreshSpelling.of(HOST, step * 200_000_000).orElseThrow()))
                .doesNotHaveDuplicates()
                .doesNotContain(HOST)
                .allMatch(HOST::equalsIgnoreCase);
    }

    @Test
    void addressesAreLeftAlone() {
        assertThat(Stream.of("10.0.0.1", "fe80::1%eth0", "localhost"))
                .allMatch(host -> FreshSpelling.of(host, 0).isEmpty());
    }

    /** Fails on a JDK whose cache ignores case. Only a new JVM can be given its own hosts file. */
    @Test
    void theJvmLooksUpAFreshSpellingAnew(@TempDir Path directory) throws Exception {
        Process process = ChildJvm.of(Move.class)
                .options("-Djdk.net.hosts.file=" + directory.resolve("hosts"))
                .builder()
                .start();
        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines())
                .containsExactly("127.0.0.2 127.0.0.2", "127.0.0.2 127.0.0.3");
    }

    /** Prints the addresses of the usual and the fresh spelling, before and after the host has moved. */
    static final class Move {
        private Move() {}

        public static void main(String[] arguments) throws Exception {
            for (long step = 2; step <= 3; step++) {
                String fresh = FreshSpelling.of(HOST, step * 1_000_000_000).orElseThrow();
                // Unlike DNS, Java 17's reader of this file distinguishes case.
                Files.writeString(
                        Path.of(System.getProperty("jdk.net.hosts.file")),
                        "127.0.0." + step + " " + HOST + " " + fresh);
                System.out.println(InetAddress.getAllByName(HOST)[0].getHostAddress() + " "
                        + InetAddress.getByName(fresh).getHostAddress());
            }
        }
    }
}
