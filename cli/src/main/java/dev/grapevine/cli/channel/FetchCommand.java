package dev.grapevine.cli.channel;

import dev.grapevine.base.files.DurableDirectories;
import dev.grapevine.cli.client.BlockRange;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.Output;
import dev.grapevine.cli.console.WrongUsage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockchainInfo;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Saves blocks as the peer sends them. It does not verify them, so that a damaged block can be saved as evidence. */
@Command(
        name = "fetch",
        description =
                "Save one of a peer's blocks to a file, or a range of blocks to a directory. The blocks are not verified.",
        mixinStandardHelpOptions = true)
final class FetchCommand implements Runnable {
    private static final String END = "([0-9]{1,18}|oldest|newest)";
    private static final Pattern RANGE = Pattern.compile(END + "\\.\\." + END);

    @Mixin
    private ConnectionOptions node = new ConnectionOptions();

    @Mixin
    private ChannelOption channel = new ChannelOption();

    @Parameters(
            index = "0",
            paramLabel = "NUMBER|oldest|newest|config|FIRST..LAST",
            description =
                    "The block to fetch; config is the newest configuration block. A range, such as 5..newest, includes both ends.")
    private String which = "";

    @Parameters(
            index = "1",
            paramLabel = "FILE",
            description = "The file to write. For a range, the directory that gets the files NUMBER.block.")
    private Path target = Path.of("");

    /** The first block of a range that has not been saved. The thread that reports the progress reads it too. */
    private volatile long next;

    @Override
    public void run() {
        if (which.contains("..")) {
            saveRange(range());
        } else {
            saveBlock();
        }
    }

    private void saveBlock() {
        Block block = node.ask(connection -> new PeerClient(connection).block(channel.name(), which));
        Output.save(block, target);
        long number = block.getHeader().getNumber();
        node.print(
                Json.object()
                        .put("channel", channel.name())
                        .put("number", number)
                        .put("file", target.toString()),
                "block " + Long.toUnsignedString(number) + " of " + channel.name() + " is in " + target);
    }

    private BlockRange range() {
        Matcher ends = RANGE.matcher(which);
        if (!ends.matches()) {
            throw new WrongUsage("'" + which + "' is not a valid range; each end must be a number, oldest or newest");
        }
        BlockchainInfo chain = node.ask(connection -> new PeerClient(connection).info(channel.name()));
        long first = number(ends.group(1), chain);
        long last = number(ends.group(2), chain);
        BlockRange range = new BlockRange(node, channel.name(), first, Math.max(first, last));
        range.requireIn(chain);
        if (last < first) {
            throw new WrongUsage("the range " + which + " ends before it begins");
        }
        return range;
    }

    private static long number(String end, BlockchainInfo chain) {
        return switch (end) {
            case "oldest" -> PeerClient.firstBlock(chain);
            case "newest" -> chain.getHeight() - 1;
            default -> Long.parseLong(end);
        };
    }

    private void saveRange(BlockRange range) {
        try {
            DurableDirectories.create(target);
        } catch (IOException e) {
            throw new CommandFailure("cannot create the directory", target, e);
        }
        next = range.first();
        try {
            node.output()
                    .during(() -> "reading block " + next + " of " + range.last(), () -> range.forEach(this::save));
        } catch (CommandFailure failure) {
            throw new CommandFailure(
                    failure.getMessage() + "\nThe range is incomplete. Resume with " + next + ".." + range.last());
        }
        node.print(
                Json.object()
                        .put("channel", channel.name())
                        .put("first", range.first())
                        .put("last", range.last())
                        .put("directory", target.toString()),
                "blocks " + range.first() + " to " + range.last() + " of " + channel.name() + " are in " + target);
    }

    private void save(Block block) {
        long number = block.getHeader().getNumber();
        Output.save(block, target.resolve(number + ".block"));
        next = number + 1;
    }
}
