package dev.grapevine.comm.grpc.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameAdapter;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2LocalFlowController;
import org.junit.jupiter.api.Test;

class UploadWindowsTest {
    private static final int MIB = 1 << 20;

    @Test
    void aWideWindowOutlastsTheAcknowledgementOfTheFirstSettings() throws Http2Exception {
        Http2FrameAdapter grpc = new Http2FrameAdapter();
        Http2ConnectionHandler http2 = new Http2ConnectionHandlerBuilder()
                .server(true)
                .frameListener(grpc)
                .build();
        EmbeddedChannel channel = new EmbeddedChannel(http2);
        Http2LocalFlowController accepted = http2.decoder().flowController();
        UploadWindows windows =
                new UploadWindows(new CallStream(channel.pipeline().context(http2), http2, grpc, 0), 32 * MIB);
        windows.open(5 * MIB);

        accepted.initialWindowSize(CallStream.FULL_WINDOW);
        windows.settingsAcknowledged();

        assertThat(accepted.initialWindowSize()).isEqualTo(2 * MIB);
        channel.finishAndReleaseAll();
    }
}
