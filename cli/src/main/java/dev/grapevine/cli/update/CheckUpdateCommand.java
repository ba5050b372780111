package dev.grapevine.cli.update;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.cli.console.ReleaseOption;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.crypto.config.SignedUpdate;
import dev.grapevine.crypto.msp.Lifetime;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.ledger.forecast.Forecast;
import dev.grapevine.ledger.forecast.KnownChannel;
import dev.grapevine.ledger.forecast.KnownMember;
import dev.grapevine.proto.ChannelId;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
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
            "The exit code is 1 if the update is invalid or harmful, and 3 if no rule can vouch for a part of it. Missing signatures do not change it."
        },
        mixinStandardHelpOptions = true)
public final class CheckUpdateCommand implements Callable<Integer> {
    private static final int UNCERTAIN = 3;

    @Parameters(
            paramLabel = "FILE",
            description =
                    "The update from 'configtxlator compute_update', or its envelope, signed or not. It may be in base64.")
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
    private ReleaseOption releaseOption = new ReleaseOption();

    @Mixin
    private ConnectionOptions node = new ConnectionOptions();

    @Override
    public Integer call() {
        List<KnownMember> given =
                members.stream().map(CheckUpdateCommand::member).toList();
        SignedUpdate update = UpdateFile.read(file);
        String name = update.update().getChannelId();
        Optional<FabricRules> release = releaseOption.releases().named(new ChannelId(name));
        KnownChannel channel = configBlock != null
                ? ChannelReader.ofBlock(configBlock, release)
                : node.ask(connection -> ChannelReader.ofPeer(connection, name, release));
        Forecast forecast = Forecast.of(channel, update, given, release, Instant.now());
        node.print(ForecastView.json(forecast), ForecastView.text(forecast));
        return switch (forecast.result()) {
            case OK -> ExitCode.OK;
            case INVALID, HARMFUL -> ExitCode.SOFTWARE;
            case UNCERTAIN -> UNCERTAIN;
        };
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
}
