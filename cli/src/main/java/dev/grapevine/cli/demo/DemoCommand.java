package dev.grapevine.cli.demo;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.console.Commands;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.WrongUsage;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Shows on one machine that a network of peers replicates a channel, whatever happens to its peers. */
@Command(
        name = "demo",
        description = {
            "Run a demo network on this machine, with an orderer and several peers as separate" + " processes.",
            "The demo deploys and calls a Java contract, with some conflicting transactions. It"
                    + " kills a follower, which catches up, and the leader, which is replaced. Finally it"
                    + " compares the peers' blocks, commit hashes and one key's value, and stops all processes."
        },
        mixinStandardHelpOptions = true)
public final class DemoCommand implements Callable<Integer> {
    private static final int MIN_PEERS = 3;
    private static final int MAX_PEERS = 20;
    private static final int MIN_BLOCKS = 16;

    @ParentCommand
    private Commands commands;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--peers",
            paramLabel = "N",
            defaultValue = "4",
            description = "Number of peers (${DEFAULT-VALUE}; " + MIN_PEERS + " to " + MAX_PEERS + ").")
    private int peers;

    @Option(
            names = "--blocks",
            paramLabel = "N",
            defaultValue = "100",
            description = "Number of blocks (${DEFAULT-VALUE}).")
    private int blocks;

    @Option(
            names = {"--transaction-bytes", "--block-bytes"},
            paramLabel = "BYTES",
            defaultValue = "10000",
            description = "Size in bytes of each block's single transaction (${DEFAULT-VALUE}).")
    private int blockBytes;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "The directory for keys, ledgers and logs; by default a temporary one that is removed"
                    + " afterwards.")
    private @Nullable Path directory;

    @Option(
            names = "--keep",
            description =
                    "Keep the network running afterwards, with one block per second, until Ctrl-C, and print the commands that list, kill and restart its peers.")
    private boolean keep;

    @Option(names = "--json", description = "Print one line of JSON at the end, and the progress on stderr.")
    private boolean json;

    @Override
    public Integer call() {
        if (peers < MIN_PEERS || peers > MAX_PEERS || blocks < MIN_BLOCKS || blockBytes < 0) {
            throw new WrongUsage("--peers must be " + MIN_PEERS + " to " + MAX_PEERS + ", --blocks at least "
                    + MIN_BLOCKS + " and --transaction-bytes not negative");
        }
        PrintWriter out = spec.commandLine().getOut();
        DemoTable table =
                new DemoTable(json ? spec.commandLine().getErr() : out, !json && CommandLine.Help.Ansi.AUTO.enabled());
        ObjectNode result;
        try (WorkFolder folder = WorkFolder.of(directory);
                DemoNetwork network = DemoNetwork.create(folder.path(), peers)) {
            network.afterKill(folder::close);
            DemoStory story =
                    new DemoStory(network, new DemoClaims(commands, network, folder.path()), table, blocks, blockBytes);
            result = story.tell();
            if (keep) {
                new KeptNetwork(network, folder.path(), table).run(story.awaitLeader(), blockBytes);
            }
        }
        boolean ok = result.get("ok").asBoolean();
        out.println(json ? Json.line(result) : ok ? "ok" : "failed: the peers differ");
        out.flush();
        return ok ? 0 : 1;
    }
}
