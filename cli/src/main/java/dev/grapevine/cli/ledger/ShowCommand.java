package dev.grapevine.cli.ledger;

import dev.grapevine.cli.channel.ChannelOption;
import dev.grapevine.cli.client.BlockClient;
import dev.grapevine.cli.client.BlockRange;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.KeyText;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.cli.verify.TrustedBlock;
import dev.grapevine.ledger.state.Height;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.hyperledger.fabric.protos.common.Block;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints transactions. It decodes their blocks itself, so it needs only services that a Go peer has too. */
@Command(
        name = "show",
        description = {
            "Show a transaction, or export a range of blocks, from a Grapevine peer or a Go peer.",
            "It checks each block's data hash and the links within a range, and prints nothing of a block that fails.",
            "Private data appears only as hashes. A timestamp is the client's claim, and nobody signs a validation code."
        },
        mixinStandardHelpOptions = true)
final class ShowCommand implements Runnable {
    private static final Pattern POSITION = Pattern.compile("[0-9]{1,18}:[0-9]{1,18}");

    @Spec
    private CommandSpec spec;

    @Mixin
    private ConnectionOptions node = new ConnectionOptions();

    @Mixin
    private ChannelOption channel = new ChannelOption();

    @Parameters(
            arity = "0..1",
            paramLabel = "TXID",
            converter = KeyText.class,
            description = "The transaction's ID, or its position as BLOCK:INDEX.")
    private @Nullable String transaction;

    @Option(
            names = "--from",
            paramLabel = "POSITION",
            description = "The first block of a range, or its first transaction as BLOCK:INDEX; by default block 0.")
    private @Nullable String from;

    @Option(
            names = "--to",
            paramLabel = "N",
            description = "The last block of the range, which is included; by default the peer's newest block.")
    private @Nullable Long to;

    @Option(
            names = "--trusted-block",
            paramLabel = "BLOCK",
            description =
                    "Also check the orderers' signatures, starting from this configuration block. It must not be later than the"
                            + " first block that is shown; the genesis block always fits.")
    private @Nullable Path trustedBlock;

    @Override
    public void run() {
        if ((transaction == null) == (from == null && to == null)) {
            throw new WrongUsage("give either a transaction, or a range with --from or --to");
        }
        BlockCheck check = new BlockCheck(
                trustedBlock == null ? null : trust(trustedBlock),
                number -> node.ask(connection -> BlockClient.ofPeer(connection).block(channel.name(), number)));
        if (transaction != null) {
            find(transaction, check).forEach(printer());
        } else {
            new TransactionExport(node, channel.name(), start(), check, printer()).run(to);
        }
        if (!node.output().isJson()) {
            node.output().remark(check.scope() + "\nValidation codes are this peer's results, which nobody signs.");
        }
    }

    private TrustedBlock trust(Path file) {
        TrustedBlock trusted = TrustedBlock.read(file);
        if (!trusted.config().channel().name().equals(channel.name())) {
            throw new CommandFailure(
                    file + " belongs to channel " + trusted.config().channel() + ", not to " + channel.name());
        }
        return trusted;
    }

    private Height start() {
        String typed = Objects.requireNonNullElse(from, "0");
        String position = typed.contains(":") ? typed : typed + ":0";
        if (!POSITION.matcher(position).matches()) {
            throw new WrongUsage("--from must be a block number, or a position such as 17:2, not '" + typed + "'");
        }
        Height start = Height.parse(position);
        if (to != null && to < start.block()) {
            throw new WrongUsage("--to " + to + " is before --from " + typed);
        }
        return start;
    }

    /** An invalid transaction can claim the ID of a valid one that follows in the same block, so an ID selects all that have it there. */
    private List<ShownTransaction> find(String wanted, BlockCheck check) {
        if (POSITION.matcher(wanted).matches()) {
            Height place = Height.parse(wanted);
            Block block = node.ask(connection -> new PeerClient(connection).block(channel.name(), place.block()));
            check.add(BlockRange.numbered(place.block(), block));
            return List.of(ShownTransaction.at(block, place.transaction()));
        }
        Block block = node.ask(connection -> new PeerClient(connection).blockOfTransaction(channel.name(), wanted));
        check.add(block);
        List<ShownTransaction> found = ShownTransaction.allOf(block, 0)
                .filter(one -> one.id().equals(wanted))
                .toList();
        if (found.isEmpty()) {
            throw new CommandFailure("block " + block.getHeader().getNumber() + " has no transaction "
                    + KeyText.of(wanted) + ", although the peer's index says so");
        }
        return found;
    }

    /** Flushes each transaction, so that a failure names exactly the first one that the output lacks. */
    private Consumer<ShownTransaction> printer() {
        PrintWriter out = spec.commandLine().getOut();
        Consumer<ShownTransaction> format =
                node.output().isJson() ? new TransactionJson(out) : new TransactionLines(out);
        return format.andThen(printed -> {
            // The writer does not see the errors of System.out, which it wraps.
            if (out.checkError() || System.out.checkError()) {
                throw new CommandFailure("stdout is closed or its disk is full, so transaction " + printed.place()
                        + " is cut off or missing");
            }
        });
    }
}
