package com.example;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.peer.GossipPeer;
import dev.grapevine.peer.TestNetwork;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The program of docs/embed/embed.md is this project, and it works as the page says. */
@Timeout(60)
@Tag("system")
class ChannelFollowerTest {
    private static final Path PAGE = Path.of("../../docs/embed/embed.md");

    private final InputStream keyboard = System.in;
    private final PrintStream screen = System.out;
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @AfterEach
    void giveBackKeyboardAndScreen() {
        System.setIn(keyboard);
        System.setOut(screen);
    }

    @Test
    void thePageShowsThisProgramAndItsOneDependency() throws IOException {
        String source = Files.readString(Path.of("src/main/java/com/example/ChannelFollower.java"));
        String pom = Files.readString(Path.of("pom.xml"));
        String dependency = pom.substring(pom.indexOf("    <dependency>"), pom.indexOf("    <!-- for the test -->"));

        assertThat(Files.readString(PAGE))
                .contains("```java\n" + source.substring(source.indexOf("import ")) + "```")
                .contains("```xml\n" + dependency.stripTrailing().stripIndent() + "\n```");
    }

    @Test
    void replicatesAChannelUntilEnterIsPressed(@TempDir Path folder) throws Exception {
        ExecutorService thread = Executors.newSingleThreadExecutor();
        try (TestNetwork network = new TestNetwork(folder);
                PipedOutputStream keys = new PipedOutputStream()) {
            System.setIn(new PipedInputStream(keys));
            System.setOut(new PrintStream(printed, true));
            GossipPeer neighbour = network.startMembers(1).get(0);
            String[] arguments = {
                network.org1.folder(network.org1.material().nodes().get(1)).toString(),
                TestNetwork.freeAddress(),
                "127.0.0.1:" + neighbour.port(),
                Files.write(folder.resolve("genesis.block"), network.genesis.toByteArray())
                        .toString()
            };
            Future<?> program = thread.submit(() -> {
                ChannelFollower.main(arguments);
                return true;
            });
            eventually(
                    () -> assertThat(printed.toString(StandardCharsets.UTF_8)).contains("at height 1"));

            network.submit("a transaction");

            eventually(
                    () -> assertThat(printed.toString(StandardCharsets.UTF_8)).contains("block 1"));
            keys.write('\n');
            keys.flush();
            program.get(20, TimeUnit.SECONDS);
        } finally {
            thread.shutdownNow();
        }
    }
}
