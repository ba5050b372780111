package com.example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.peer.TestNetwork;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@Tag("system")
class ChannelFollowerTest {
    private final InputStream keyboard = System.in;
    private final PrintStream screen = System.out;

    @AfterEach
    void restoreStreams() {
        System.setIn(keyboard);
        System.setOut(screen);
    }

    @Test
    void joinsAChannel(@TempDir Path directory) throws Exception {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setIn(new ByteArrayInputStream(new byte[] {'\n'}));
        System.setOut(new PrintStream(printed, true, UTF_8));
        try (TestNetwork network = new TestNetwork(directory)) {
            ChannelFollower.main(new String[] {
                network.org1.folder(network.org1.material().nodes().get(1)).toString(),
                TestNetwork.freeAddress(),
                "127.0.0.1:" + network.startMembers(1).get(0).port(),
                Files.write(directory.resolve("genesis.block"), network.genesis.toByteArray())
                        .toString()
            });
        }

        assertThat(printed.toString(UTF_8)).contains("at height 1");
    }
}
