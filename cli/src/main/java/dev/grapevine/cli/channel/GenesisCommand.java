package dev.grapevine.cli.channel;

import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.Output;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.crypto.config.OrdererSection.BatchLimits;
import dev.grapevine.crypto.generate.ChannelProfile;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.proto.ChannelId;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Makes the first block of a channel. */
@Command(
        name = "genesis",
        description = {
            "Create a channel's genesis block, for development and tests.",
            "It has the policies of Fabric's sample configuration, and capabilities V2_0 (V2_5 for" + " applications)."
        },
        mixinStandardHelpOptions = true)
final class GenesisCommand implements Runnable {
    @Mixin
    private Output output;

    @Option(
            names = {"-c", "--channel"},
            required = true,
            paramLabel = "NAME",
            description = "The channel's name.")
    private String channel = "";

    @Option(
            names = "--org",
            required = true,
            paramLabel = "MSPID=MSPDIR[,anchor=HOST:PORT...]",
            converter = OrganisationArgument.OfPeers.class,
            description = "A peer organisation: its MSP ID, its MSP directory (the organisation's msp in"
                    + " cryptogen's layout) and its anchor peers. Repeatable.")
    private List<OrganisationArgument> organisations = new ArrayList<>();

    @Option(
            names = "--orderer-org",
            required = true,
            paramLabel = "MSPID=MSPDIR,endpoint=HOST:PORT...",
            converter = OrganisationArgument.OfOrderers.class,
            description = "An orderer organisation, with its endpoints. Repeatable.")
    private List<OrganisationArgument> ordererOrganisations = new ArrayList<>();

    @Mixin
    private BatchOptions batch;

    @Option(
            names = "--output",
            paramLabel = "FILE",
            description = "The file to write (NAME.block in the current directory).")
    private @Nullable Path file;

    @Override
    public void run() {
        ChannelProfile profile = profile();
        Path target = file == null ? Path.of(channel + ".block") : file;
        Output.save(GenesisBlock.of(profile), target);
        output.print(
                Json.object().put("channel", channel).put("file", target.toString()),
                "the genesis block of " + channel + " is in " + target);
    }

    private ChannelProfile profile() {
        try {
            return ChannelProfile.of(
                            new ChannelId(channel),
                            organisations.stream()
                                    .map(OrganisationArgument::ofPeers)
                                    .toList(),
                            ordererOrganisations.stream()
                                    .map(OrganisationArgument::ofOrderers)
                                    .toList(),
                            Instant.now())
                    .withBatch(batch.batch());
        } catch (IllegalArgumentException e) {
            throw new WrongUsage(String.valueOf(e.getMessage()), e);
        }
    }

    /** When an ordering service cuts a block; the defaults are those of Fabric's sample configuration. */
    static final class BatchOptions {
        @Option(
                names = "--batch-count",
                paramLabel = "N",
                defaultValue = "500",
                description = "Maximum number of transactions in a block (${DEFAULT-VALUE}).")
        private int count;

        @Option(
                names = "--batch-bytes",
                paramLabel = "BYTES",
                defaultValue = "10485760",
                description = "Maximum bytes of transactions in a block (${DEFAULT-VALUE}).")
        private int bytes;

        @Option(
                names = "--batch-preferred",
                paramLabel = "BYTES",
                defaultValue = "2097152",
                description = "Preferred maximum bytes of a block, which a single transaction may exceed"
                        + " (${DEFAULT-VALUE}).")
        private int preferred;

        @Option(
                names = "--batch-timeout",
                paramLabel = "DURATION",
                defaultValue = "2s",
                description = "How long a block waits for more transactions, such as 500ms or 2s (${DEFAULT-VALUE}).")
        private Duration timeout;

        /** @throws IllegalArgumentException if Fabric would refuse these limits */
        BatchLimits batch() {
            return new BatchLimits(count, bytes, preferred, timeout);
        }
    }
}
