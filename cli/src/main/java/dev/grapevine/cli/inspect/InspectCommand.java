package dev.grapevine.cli.inspect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.cli.console.Json;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.MalformedMessageException;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.TagLegality;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Locale;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Shows what is inside a block, an envelope, a gossip message, an identity or a configuration block. */
@Command(name = "inspect", description = "Decode a file and print it as JSON.", mixinStandardHelpOptions = true)
public final class InspectCommand {
    @Spec
    private CommandSpec spec;

    @Command(name = "block", description = "Decode a common.Block.", mixinStandardHelpOptions = true)
    void block(@Parameters(paramLabel = "FILE", description = "The serialised block.") Path file) {
        print(BlockView.of(Input.block(file)));
    }

    @Command(name = "envelope", description = "Decode a common.Envelope.", mixinStandardHelpOptions = true)
    void envelope(@Parameters(paramLabel = "FILE", description = "The serialised envelope.") Path file) {
        print(EnvelopeView.of(Input.parse(file, Envelope.parser(), "common.Envelope")));
    }

    @Command(
            name = "message",
            description = "Decode a gossip.Envelope, which is one frame of a stream.",
            mixinStandardHelpOptions = true)
    void message(@Parameters(paramLabel = "FILE", description = "The serialised gossip envelope.") Path file) {
        print(MessageView.of(file, Input.read(file)));
    }

    @Command(name = "identity", description = "Decode an msp.SerializedIdentity.", mixinStandardHelpOptions = true)
    void identity(@Parameters(paramLabel = "FILE", description = "The serialised identity.") Path file) {
        print(IdentityView.ofFile(file));
    }

    @Command(
            name = "config",
            description = "Decode the channel configuration in a configuration block.",
            mixinStandardHelpOptions = true)
    void config(@Parameters(paramLabel = "FILE", description = "The serialised configuration block.") Path file) {
        print(ConfigView.of(file, Input.block(file)));
    }

    private void print(JsonNode view) {
        spec.commandLine().getOut().println(Json.pretty(view));
        spec.commandLine().getOut().flush();
    }

    /** A transaction envelope: its channel header and who made it. */
    private static final class EnvelopeView {
        private EnvelopeView() {}

        static ObjectNode of(Envelope envelope) {
            ObjectNode view = Json.object();
            try {
                Payload payload = Payload.parseFrom(envelope.getPayload());
                ChannelHeader header =
                        ChannelHeader.parseFrom(payload.getHeader().getChannelHeader());
                view.put("type", type(header.getType()));
                view.put("channel", header.getChannelId());
                view.put("tx_id", header.getTxId());
                view.put(
                        "timestamp",
                        Instant.ofEpochSecond(
                                        header.getTimestamp().getSeconds(),
                                        header.getTimestamp().getNanos())
                                .toString());
                SignatureHeader signature =
                        SignatureHeader.parseFrom(payload.getHeader().getSignatureHeader());
                view.set("creator", IdentityView.signer(signature.getCreator()));
                view.put("data_bytes", payload.getData().size());
            } catch (InvalidProtocolBufferException e) {
                view.put("error", "the payload does not parse: " + e.getMessage());
            }
            view.put("signature", Hex.of(envelope.getSignature()));
            return view;
        }

        private static String type(int number) {
            HeaderType type = HeaderType.forNumber(number);
            return type == null ? String.valueOf(number) : type.name();
        }
    }

    /** A gossip message as it travels. */
    private static final class MessageView {
        private MessageView() {}

        static ObjectNode of(Path file, ByteString bytes) {
            SignedGossipMessage message;
            try {
                message = SignedGossipMessage.parse(bytes);
            } catch (MalformedMessageException e) {
                throw new CommandFailure(file + " is not a gossip message", e);
            }
            ObjectNode view = Json.object();
            view.put("type", message.type().name().toLowerCase(Locale.ROOT));
            view.put("tag", message.message().getTag().name());
            view.put("tag_legal", TagLegality.isLegal(message.message()));
            view.put("nonce", Long.toUnsignedString(message.message().getNonce()));
            view.put("channel", message.message().getChannel().toStringUtf8());
            view.put("signed", message.isSigned());
            if (message.envelope().hasSecretEnvelope()) {
                view.putObject("secret")
                        .put("internal_endpoint", message.internalEndpoint().orElse(""));
            } else {
                view.putNull("secret");
            }
            view.set("content", Json.of(message.message()));
            return view;
        }
    }
}
