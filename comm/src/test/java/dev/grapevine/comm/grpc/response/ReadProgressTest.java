package dev.grapevine.comm.grpc.response;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.netty.shaded.io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.DefaultHttp2RemoteFlowController;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReadProgressTest {
    private final DefaultHttp2Connection connection = new DefaultHttp2Connection(true);
    private final Queue<Runnable> thread = new ArrayDeque<>();
    private final ReadProgress progress = new ReadProgress(connection, thread::add);
    private final BooleanSupplier probe = progress.of(1);

    @BeforeEach
    void open() throws Http2Exception {
        connection.remote().flowController(new DefaultHttp2RemoteFlowController(connection));
        connection.remote().createStream(1, false);
        assertThat(probe.getAsBoolean()).isTrue();
        assertThat(hasRead()).isTrue();
    }

    private boolean hasRead() {
        thread.remove().run();
        return probe.getAsBoolean();
    }

    @Test
    void aWindowThatWasGrantedAndUsedUpIsProgress() {
        assertThat(hasRead()).isFalse();
        progress.windowGrew(1, 100);
        assertThat(hasRead()).isTrue();

        progress.windowGrew(1, 0);
        assertThat(hasRead()).isFalse();
    }

    @Test
    void theProgressOfTheConnectionCountsWhileTheStreamsWindowIsOpen() throws Http2Exception {
        progress.windowGrew(0, 100);
        assertThat(hasRead()).isTrue();

        connection.remote().flowController().initialWindowSize(0);
        assertThat(hasRead()).isTrue();
        progress.windowGrew(0, 100);
        assertThat(hasRead()).isFalse();
    }

    @Test
    void aBusyNetworkThreadIsNotBlamedOnTheClient() {
        assertThat(hasRead()).isFalse();
        assertThat(probe.getAsBoolean()).isTrue();
    }
}
