package dev.grapevine.cli.update;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.crypto.config.SignedUpdate;
import dev.grapevine.crypto.msp.Lifetime;
import dev.grapevine.crypto.wire.GoProtobuf;
import dev.grapevine.proto.ChannelId;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.hyperledger.fabric.protos.common.ConfigUpdate;
import org.hyperledger.fabric.protos.common.Envelope;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Reads a configuration update and the channel's present state, and prints the forecast. */
@Command(
        name = "check-update",
        description = {
            "Show what a configuration update changes, who must sign it, and what stops working.",
            "The exit code is 1 if the update is invalid or harmful. Missing signatures do not change it."
        },
        mixinStandardHelpOptions = true)
public final class CheckUpdateCommand implements Callable<Integer> {
    @Parameters(
            paramLabel = "FILE",
            description = "The update from 'configtxlator compute_update', or its envelope, signed or not.")
    private Path file = Path.of("");

    @Option(
            names = "--config-block",
            paramLabel = "BLOCK",
            description =
                    "The channel's newest configuration block. With it no peer is called, so peers and chaincodes are not checked.")
    private @Nullable Path configBlock;

    @Option(
            names = "--certificate",
            paramLabel = "MSPID=FILE",
            description = "The certificate of a further administrator, client or node to check. May be repeated.")
    private List<String> members = new ArrayList<>();

    @Mixin
    private ConnectionOptions node = new ConnectionOptions();

    @Override
    public Integer call() {
        List<KnownMember> given =
                members.stream().map(CheckUpdateCommand::member).toList();
        SignedUpdate update = read(file);
        ChannelState state = configBlock != null
                ? ChannelState.ofBlock(Input.block(configBlock), configBlock.toString())
                : node.ask(connection ->
                        ChannelState.ofPeer(connection, update.update().getChannelId()));
        Forecast forecast = Forecast.of(state, update, given, Instant.now());
        node.print(ForecastView.json(forecast), ForecastView.text(forecast));
        return forecast.isInvalid() || forecast.isHarmful() ? ExitCode.SOFTWARE : ExitCode.OK;
    }

    private static KnownMember member(String argument) {
        String[] parts = argument.split("=", 2);
        if (parts.length < 2 || parts[0].isEmpty() || parts[1].isEmpty()) {
            throw new WrongUsage("'" + argument + "' is not a valid --certificate; it must be like Org1MSP=cert.pem");
        }
        ByteString pem = Input.read(Path.of(parts[1]));
        if (Lifetime.ofPem(pem).isEmpty()) {
            throw new CommandFailure(parts[1] + " is not a certificate in PEM");
        }
        return KnownMember.of(parts[0], pem, KnownMember.Source.GIVEN);
    }

    private static SignedUpdate read(Path file) {
        ByteString bytes = Input.read(file);
        return bare(bytes)
                .or(() -> enveloped(bytes))
                .filter(signed -> ChannelId.isLegal(signed.update().getChannelId()))
                .orElseThrow(
                        () -> new CommandFailure(
                                file + " is not a configuration update for a channel;"
                                        + " give the output of 'configtxlator compute_update', or its envelope in protobuf, not in JSON"));
    }

    /** An envelope has its payload in the place of the channel's name, and that is never a legal name. */
    private static Optional<SignedUpdate> bare(ByteString bytes) {
        try {
            return Optional.of(GoProtobuf.parseComparable(ConfigUpdate.getDefaultInstance(), bytes))
                    .filter(update -> ChannelId.isLegal(update.getChannelId()))
                    .map(update -> new SignedUpdate(update, List.of()));
        } catch (InvalidProtocolBufferException somethingElse) {
            return Optional.empty();
        }
    }

    private static Optional<SignedUpdate> enveloped(ByteString bytes) {
        try {
            return SignedUpdate.read(Envelope.parseFrom(bytes)).accepted();
        } catch (InvalidProtocolBufferException somethingElse) {
            return Optional.empty();
        }
    }
}
