package dev.grapevine.cli.verify;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Suppliers;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.crypto.BlockVerifier;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Rejection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.common.Block;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Verifies blocks from files, starting with a configuration of their channel. */
@Command(
        name = "blocks",
        description = {
            "Verify blocks as a peer does before it stores or forwards them, and the links between consecutive blocks.",
            "A configuration block among them is in force for the blocks after it. A gap is reported, and is no failure."
        },
        mixinStandardHelpOptions = true)
final class VerifyBlocksCommand implements Callable<Integer> {
    @Mixin
    private Findings findings;

    @Option(
            names = {"--config-block", "--config"},
            required = true,
            paramLabel = "BLOCK",
            description = "A trusted configuration block: the last one before the first of the blocks.")
    private Path config = Path.of("");

    @Option(
            names = {"-c", "--channel"},
            required = true,
            paramLabel = "NAME",
            description = "The expected channel.")
    private String channel = "";

    @Option(
            names = {"-b", "--block-number", "--number"},
            paramLabel = "N",
            description = "The expected block number; by default each block's own number.")
    private @Nullable String number;

    @Parameters(arity = "1..*", paramLabel = "FILE", description = "Serialised blocks.")
    private List<Path> files = new ArrayList<>();

    @Override
    public Integer call() {
        if (!ChannelId.isLegal(channel)) {
            throw new WrongUsage("'" + channel + "' is not a valid channel name");
        }
        Optional<Long> claimed = Optional.ofNullable(number).map(this::parse);
        TrustedBlock trusted = TrustedBlock.read(config);
        BlockSequence sequence = new BlockSequence(trusted, verifier(trusted), findings::remark);
        List<BlockFile> given = files.stream().map(BlockFile::new).toList();
        given.stream()
                .sorted(Comparator.comparing(file -> file.number, Long::compareUnsigned))
                .forEach(file -> file.refusal = file.refusal.or(() -> Findings.refusal(
                        () -> sequence.add(claimed.orElse(file.number), file.content.get(), file.line))));
        given.forEach(file -> findings.print(file.line, "ok", file.refusal));
        return findings.exitCode();
    }

    private long parse(String text) {
        try {
            return Long.parseUnsignedLong(text);
        } catch (NumberFormatException e) {
            throw new WrongUsage("--block-number must be a block number, not '" + text + "'", e);
        }
    }

    /** As in a peer, the expected channel is the one that blocks must name. */
    private BlockVerifier verifier(TrustedBlock trusted) {
        ChannelConfig read = trusted.config();
        ChannelConfig named = Input.accepted(
                ChannelConfig.of(new ChannelId(channel), read.message(), read.provider(), read.rules()),
                config + " holds no configuration to verify with");
        return new BlockVerifier(named, trusted.number());
    }

    /** A file is read once for its number and again for its verification, so that only one block is in memory. A pipe is read once. */
    private static final class BlockFile {
        private final ObjectNode line;
        private final Supplier<ByteString> content;
        private long number;
        private Optional<Rejection> refusal;

        BlockFile(Path path) {
            line = Json.object().put("file", path.toString());
            content =
                    Files.isRegularFile(path) ? () -> Input.read(path) : Suppliers.memoize(() -> Input.read(path))::get;
            refusal = Findings.refusal(() -> {
                number = ownNumber(content.get());
                return Optional.empty();
            });
        }
    }

    private static long ownNumber(ByteString bytes) {
        try {
            return Block.parseFrom(bytes).getHeader().getNumber();
        } catch (InvalidProtocolBufferException e) {
            throw new CommandFailure("not a serialised common.Block", e);
        }
    }
}
