package dev.grapevine.laboratory.bench.availability;

import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.laboratory.bench.MeasuredProgram;
import dev.grapevine.laboratory.bench.processes.GoConfiguration;
import dev.grapevine.laboratory.bench.processes.Linux;
import dev.grapevine.laboratory.bench.processes.Mode;
import dev.grapevine.laboratory.bench.processes.Supervisor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The programs of one mode.
 *
 * @param peer the measured program, or null for this installation of Grapevine
 * @param oldPeer the program from which the rolling upgrade starts, if any
 * @param orderer Fabric's orderer, or null for the development orderer
 * @param goPeer Fabric's peer for a mixed organisation, if any
 */
record Programs(
        Mode mode,
        @Nullable String peer,
        @Nullable String oldPeer,
        @Nullable String orderer,
        @Nullable String goPeer) {
    /** Returns the programs of the same kind of peer with static leaders. */
    Programs direct() {
        return new Programs(mode.isGo() ? Mode.GO_DIRECT : Mode.GRAPEVINE_DIRECT, peer, oldPeer, orderer, goPeer);
    }

    Programs goFollower() {
        return new Programs(Mode.GO_GOSSIP, goPeer, null, orderer, goPeer);
    }

    /** Writes a peer's {@code core.yaml} into its directory, and returns its command. */
    List<String> command(boolean old, Path directory) {
        String program = old ? oldPeer : peer;
        try {
            if (mode.isGo()) {
                GoConfiguration.write(directory);
            } else if (program != null) {
                return Linux.prefixed(List.of(program), MeasuredProgram.grapevineArguments(directory));
            }
            return MeasuredProgram.command(program, directory, Supervisor.peerOptions(directory));
        } catch (IOException e) {
            throw new CommandFailure("cannot configure the peer in", directory, e);
        }
    }
}
