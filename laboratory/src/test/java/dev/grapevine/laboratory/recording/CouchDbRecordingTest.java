package dev.grapevine.laboratory.recording;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.cli.CommandRun;
import dev.grapevine.proto.RecordedNetwork;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Holds reads, rich queries, commit hashes and snapshots to those of a Go peer with CouchDB. */
@Tag("slow")
@Tag("full")
class CouchDbRecordingTest {
    private static final Path RECORDING = RecordedNetwork.path("json-queries");

    private static CommandRun replay(String blocks, Path snapshot) {
        return CommandRun.of(
                "ledger",
                "replay",
                RECORDING.resolve(blocks).toString(),
                "--state-database",
                "couchdb",
                "--snapshot",
                snapshot.toString());
    }

    @Test
    void answersEveryRecordedProposal() {
        CommandRun run = CommandRun.of("verify", "endorsements", RECORDING.toString(), "--release", "v3.1.5");

        assertThat(run.out()).isEqualToIgnoringNewLines("v3.1.5: 541 proposals, 0 differences");
    }

    @Test
    void writesTheSnapshotOfAPeerWithCouchDb(@TempDir Path snapshot) {
        assertThat(replay("blocks.zip", snapshot).exitCode()).isZero();

        assertThat(snapshot.resolve("_snapshot_additional_metadata.json"))
                .content()
                .contains("96ddaf999fe32cb344d4476ce20283a2ed0ea5aae237ed66581bc567af27c8e2");
    }

    @Test
    void hashesTheNormalFormOfAValueWhoseMetadataAloneIsWritten(@TempDir Path snapshot) {
        assertThat(replay("blocks-other.zip", snapshot).out()).contains("10 blocks, no differences");
    }
}
