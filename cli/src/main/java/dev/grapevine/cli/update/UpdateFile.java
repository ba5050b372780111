package dev.grapevine.cli.update;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.Printable;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.crypto.config.SignedUpdate;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.ConfigSignature;
import org.hyperledger.fabric.protos.common.ConfigUpdateEnvelope;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Payload;

/** Reads an update as Fabric's tools, its SDKs and its console save it: bare, with signatures or in an envelope, and each also in base64. */
final class UpdateFile {
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/\\s]+[=\\s]*");

    private UpdateFile() {}

    /** @throws CommandFailure if the file has something else, or an envelope for another channel than its update's */
    static SignedUpdate read(Path file) {
        ByteString bytes = Input.read(file);
        return binary(bytes, file)
                .or(() -> textual(text(bytes), file))
                .orElseThrow(
                        () -> new CommandFailure(
                                file
                                        + " is not a configuration update for a channel; give the output of 'configtxlator compute_update', or its envelope"));
    }

    /** PowerShell redirects output as UTF-16, and some editors add a byte order mark. */
    private static String text(ByteString bytes) {
        boolean isWide = bytes.startsWith(ByteString.fromHex("fffe"));
        return bytes.toString(isWide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8)
                .replace("\uFEFF", "")
                .strip();
    }

    private static Optional<SignedUpdate> textual(String text, Path file) {
        return text.startsWith("{") ? ofConsole(text, file) : decoded(text).flatMap(bytes -> binary(bytes, file));
    }

    private static Optional<ByteString> decoded(String text) {
        try {
            return BASE64.matcher(text).matches()
                    ? Optional.of(ByteString.copyFrom(Base64.getMimeDecoder().decode(text)))
                    : Optional.empty();
        } catch (IllegalArgumentException truncated) {
            return Optional.empty();
        }
    }

    /** The console exports a request for signatures. Other JSON is a decoded update, whose bytes and signatures cannot be recovered for sure. */
    private static Optional<SignedUpdate> ofConsole(String text, Path file) {
        try {
            JsonNode request = new ObjectMapper().readTree(text);
            if (!request.path("proposal").isTextual()) {
                String type = request.has("payload")
                        ? "Envelope"
                        : request.has("config_update") ? "ConfigUpdateEnvelope" : "ConfigUpdate";
                throw new CommandFailure(file
                        + " is JSON, and administrators sign an update's protobuf; check the output of 'configtxlator proto_encode --type common."
                        + type + "'");
            }
            ConfigUpdateEnvelope.Builder signed = ConfigUpdateEnvelope.newBuilder()
                    .setConfigUpdate(decoded(request.get("proposal").asText()).orElse(ByteString.EMPTY));
            for (JsonNode signature : request.findValues("signature")) {
                if (signature.isTextual() && !signature.asText().isEmpty()) {
                    signed.addSignatures(ConfigSignature.parseFrom(
                            decoded(signature.asText()).orElse(ByteString.EMPTY)));
                }
            }
            return withSignatures(signed.build().toByteString());
        } catch (IOException malformed) {
            return Optional.empty();
        }
    }

    /** The three messages begin with the same tag, but only a bare update has a legal channel name behind it. */
    private static Optional<SignedUpdate> binary(ByteString bytes, Path file) {
        return withSignatures(ConfigUpdateEnvelope.newBuilder()
                        .setConfigUpdate(bytes)
                        .build()
                        .toByteString())
                .or(() -> withSignatures(bytes))
                .or(() -> enveloped(bytes, file));
    }

    private static Optional<SignedUpdate> withSignatures(ByteString bytes) {
        return SignedUpdate.readContent(bytes)
                .accepted()
                .filter(signed -> ChannelId.isLegal(signed.update().getChannelId())
                        && signed.update().hasWriteSet());
    }

    private static Optional<SignedUpdate> enveloped(ByteString bytes, Path file) {
        try {
            Envelope envelope = Envelope.parseFrom(bytes);
            Optional<SignedUpdate> signed = SignedUpdate.read(envelope)
                    .accepted()
                    .filter(it -> ChannelId.isLegal(it.update().getChannelId()));
            String addressee = ChannelHeader.parseFrom(
                            Payload.parseFrom(envelope.getPayload()).getHeader().getChannelHeader())
                    .getChannelId();
            if (signed.isPresent() && !signed.get().update().getChannelId().equals(addressee)) {
                throw new CommandFailure(file + " has an update for channel "
                        + signed.get().update().getChannelId() + " in an envelope for channel '"
                        + Printable.of(addressee) + "'; correct the envelope's channel_id");
            }
            return signed;
        } catch (InvalidProtocolBufferException somethingElse) {
            return Optional.empty();
        }
    }
}
