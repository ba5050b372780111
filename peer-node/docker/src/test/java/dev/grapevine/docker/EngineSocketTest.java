package dev.grapevine.docker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.ChildJvm;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@Tag("full")
class EngineSocketTest {
    @Test
    void findsTheEngineAtTheSecondAddressOfItsName(@TempDir Path directory) throws Exception {
        Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.2 engine\n127.0.0.1 engine\n");

        ChildJvm.Result run =
                ChildJvm.of(Dial.class).options("-Djdk.net.hosts.file=" + hosts).run();

        assertThat(run.exitCode()).as(run.output()).isZero();
    }

    static final class Dial {
        private Dial() {}

        public static void main(String[] arguments) throws IOException {
            try (ServerSocket engine = new ServerSocket()) {
                engine.bind(new Endpoint("127.0.0.1", 0).toListen());
                EngineSocket.open("tcp://engine:" + engine.getLocalPort(), Optional.empty())
                        .close();
            }
        }
    }
}
