package dev.grapevine.simulation.bench;

import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * The settings of a benchmark.
 *
 * @param peers how many, at least 2
 * @param blockRate blocks a second where the benchmark leaves the choice
 * @param entryRate shared entries of 300 bytes a second that the peers write while blocks are measured
 * @param extensions whether peers speak Grapevine's extensions, or only what Fabric's do
 * @param durable whether each peer writes its chain to disk and waits for it, or only remembers its height
 * @param folder for keys, certificates and chains
 * @param progress is told in a few words how far it has come
 */
public record BenchSettings(
        int peers,
        double blockRate,
        double entryRate,
        boolean extensions,
        boolean durable,
        Path folder,
        Consumer<String> progress) {
    /** @throws IllegalArgumentException for fewer than two peers or a rate that is not positive */
    public BenchSettings {
        if (peers < 2 || blockRate <= 0) {
            throw new IllegalArgumentException("a benchmark needs at least 2 peers and a rate above 0");
        }
    }

    /** The same in a folder below. */
    BenchSettings within(String name) {
        return new BenchSettings(peers, blockRate, entryRate, extensions, durable, folder.resolve(name), progress);
    }

    void say(String what) {
        progress.accept(what);
    }
}
