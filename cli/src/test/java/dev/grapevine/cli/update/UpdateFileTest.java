package dev.grapevine.cli.update;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.crypto.config.SignedUpdate;
import dev.grapevine.crypto.generate.ConfigEdits;
import dev.grapevine.crypto.generate.SignedEnvelope;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Base64;
import java.util.List;
import org.hyperledger.fabric.protos.common.ConfigUpdateEnvelope;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.Payload;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The forms in which an update is saved. */
@Tag("slow")
class UpdateFileTest extends CheckedChannel {
    private final Envelope envelope = change(ConfigEdits.batchCount(20)).signedBy(List.of(ADMIN1));

    private SignedUpdate read(ByteString content) throws IOException {
        return UpdateFile.read(Files.write(folder.resolve("update"), content.toByteArray()));
    }

    private static String base64(ByteString bytes) {
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    @Test
    void readsEachMessageInBinaryAndInBase64() throws IOException {
        SignedUpdate expected = SignedUpdate.read(envelope).value();
        ByteString signed = Payload.parseFrom(envelope.getPayload()).getData();

        for (ByteString message :
                List.of(envelope.toByteString(), signed, expected.update().toByteString())) {
            String wrapped = Base64.getMimeEncoder().encodeToString(message.toByteArray()) + "\r\n";
            for (ByteString saved : List.of(
                    message,
                    ByteString.copyFromUtf8(base64(message)),
                    ByteString.copyFromUtf8("\uFEFF" + wrapped),
                    ByteString.copyFrom("\uFEFF" + wrapped, StandardCharsets.UTF_16LE))) {
                assertThat(read(saved).update()).isEqualTo(expected.update());
                assertThat(read(saved).signatures()).hasSize(message.size() < signed.size() ? 0 : 1);
            }
        }
    }

    @Test
    void readsTheConsolesRequestForSignatures() throws IOException {
        ConfigUpdateEnvelope signed = ConfigUpdateEnvelope.parseFrom(
                Payload.parseFrom(envelope.getPayload()).getData());
        String request = """
                {"channel": "trade", "proposal": "%s", "orderers2sign": [],
                 "orgs2sign": [{"msp_id": "Org1MSP", "signature": "%s"}, {"msp_id": "Org2MSP", "signature": null}]}
                """.formatted(
                base64(signed.getConfigUpdate()), base64(signed.getSignatures(0).toByteString()));

        assertThat(read(ByteString.copyFromUtf8(request)))
                .isEqualTo(SignedUpdate.read(envelope).value());
    }

    @Test
    void namesTheCommandThatEncodesJson() throws IOException {
        assertThat(check(ByteString.copyFromUtf8("{\"payload\": {}}")).err())
                .contains("is JSON", "proto_encode --type common.Envelope");
    }

    @Test
    void refusesAnEnvelopeForAnotherChannel() throws IOException {
        ByteString content = Payload.parseFrom(envelope.getPayload()).getData();

        CommandRun run = check(SignedEnvelope.of(new ChannelId("other"), HeaderType.CONFIG_UPDATE, content, ADMIN1)
                .toByteString());

        assertThat(run.err()).contains("an update for channel trade in an envelope for channel 'other'");
        assertThat(run.exitCode()).isOne();
    }
}
