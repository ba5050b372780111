package dev.grapevine.laboratory.bench;

import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.cli.demo.WorkFolder;
import dev.grapevine.laboratory.bench.rig.Mode;
import dev.grapevine.laboratory.bench.rig.Peer;
import dev.grapevine.laboratory.bench.rig.Place;
import dev.grapevine.laboratory.bench.rig.Program;
import dev.grapevine.laboratory.bench.rig.ValidChains;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of benchmarks that run a peer in a process of its own. */
public final class MeasuredProgram {
    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description =
                    "Store the chain and its keys in this directory. An existing chain is reused as it is, so that"
                            + " another peer can be measured with it.")
    private @Nullable Path directory;

    @Option(
            names = {"--peer-binary", "--peer"},
            paramLabel = "PROGRAM",
            description = "Measure this binary, such as a Go peer, instead of Grapevine. It is started with the"
                    + " arguments 'node start' and Fabric's variables, and finds its core.yaml in"
                    + " FABRIC_CFG_PATH.")
    private @Nullable String program;

    /** @param endorsed whether the peer endorses the transactions itself */
    WorkFolder folder(boolean endorsed) {
        if (endorsed && directory != null) {
            throw new WrongUsage("a chain that the peer endorses cannot be reused for another peer; omit --dir");
        }
        return WorkFolder.of(directory);
    }

    boolean keepsChain() {
        return directory != null;
    }

    /** Starts the peer with its ledger in a new directory. A Grapevine peer runs with the JVM options of this process. */
    Peer start(ValidChains chain, Path data, Map<String, String> settings) throws IOException {
        List<String> command = new Program(program == null ? Mode.GRAPEVINE_DIRECT : Mode.GO_DIRECT, program)
                .command(data, ManagementFactory.getRuntimeMXBean().getInputArguments());
        Peer peer = new Peer("the peer", chain, Place.local(1, 0), data, command, settings);
        peer.start();
        return peer;
    }
}
