package dev.grapevine.proto.compression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.MalformedMessageException;
import java.nio.ByteBuffer;
import org.hyperledger.fabric.protos.gossip.DataMessage;
import org.hyperledger.fabric.protos.gossip.Envelope;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.Payload;
import org.junit.jupiter.api.Test;

class CompressedFrameTest {
    private static final GossipMessage ZEROS = GossipMessage.newBuilder()
            .setDataMsg(DataMessage.newBuilder()
                    .setPayload(Payload.newBuilder().setData(ByteString.copyFrom(new byte[2000]))))
            .build();

    /** Encodes the message by hand, so that a short sequence is followed by this number of literals. */
    private static CompressedFrame endingWith(int literals) throws MalformedMessageException {
        byte[] message = ZEROS.toByteArray();
        ByteBuffer bytes = ByteBuffer.allocate(message.length).put((byte) 0).putInt(message.length);
        putSequence(bytes, message, 300, message.length - 300 - 14 - 18 - literals);
        putSequence(bytes, new byte[14], 14, 18);
        bytes.put((byte) (literals << 4)).put(new byte[literals]);
        return CompressedFrame.parse(Envelope.newBuilder()
                .setPayload(ByteString.copyFrom(bytes.flip()))
                .build()
                .toByteString());
    }

    private static void putSequence(ByteBuffer bytes, byte[] source, int literals, int match) {
        bytes.put((byte) (Math.min(literals, 15) << 4 | Math.min(match - 4, 15)));
        putLength(bytes, literals);
        bytes.put(source, 0, literals).put((byte) 8).put((byte) 0);
        putLength(bytes, match - 4);
    }

    private static void putLength(ByteBuffer bytes, int length) {
        for (int rest = length - 15; rest >= 0; rest -= 255) {
            bytes.put((byte) Math.min(rest, 255));
        }
    }

    @Test
    void aRelayRefusesAnEndingThatOnlyTheNativeLibraryAccepts() throws Exception {
        assertThat(endingWith(5).expand().message()).isEqualTo(ZEROS);

        assertThatThrownBy(endingWith(4)::expand).isInstanceOf(MalformedMessageException.class);
    }
}
