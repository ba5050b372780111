package dev.grapevine.comm.grpc.wire;

import static dev.grapevine.base.Inputs.forAll;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.Drainable;
import io.grpc.KnownLength;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import org.junit.jupiter.api.Test;

class FrameMarshallerTest {
    @Test
    void carriesAnyBytesUnchanged() {
        forAll(200, inputs -> {
            byte[] bytes = inputs.bytes();
            ByteString frame = ByteString.copyFrom(bytes);
            InputStream stream = FrameMarshaller.INSTANCE.stream(frame);
            ByteArrayOutputStream out = new ByteArrayOutputStream();

            assertThat(stream).isInstanceOf(KnownLength.class);
            assertThat(stream.available()).isEqualTo(bytes.length);
            assertThat(((Drainable) stream).drainTo(out)).isEqualTo(bytes.length);
            assertThat(out.toByteArray()).isEqualTo(bytes);
            assertThat(FrameMarshaller.INSTANCE.parse(FrameMarshaller.INSTANCE.stream(frame)))
                    .isEqualTo(frame);
            assertThat(FrameMarshaller.INSTANCE.parse(new ByteArrayInputStream(bytes)))
                    .isEqualTo(frame);
        });
    }
}
