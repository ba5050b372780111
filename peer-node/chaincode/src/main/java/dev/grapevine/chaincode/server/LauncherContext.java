package dev.grapevine.chaincode.server;

import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.chaincode.launch.BuildThreads;
import dev.grapevine.proto.Meters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * A peer offers these services to the launchers whose chaincodes dial it.
 *
 * @param threads gives each task a thread of its own
 * @param scratch a directory on the file system of the peer's data, which is removed when the peer starts and when it stops
 * @param environment the peer's environment variables
 * @param grace how long a process has to exit after SIGTERM, and again after SIGKILL
 */
public record LauncherContext(
        ChaincodeServer server,
        BuildThreads builds,
        Executor threads,
        Path scratch,
        Map<String, String> environment,
        Duration grace,
        Meters meters) {

    /** Makes a directory that only the peer's user can enter. The caller removes it. */
    public Path newScratchDirectory(String prefix) throws IOException {
        PrivateFiles.createFolder(scratch);
        return Files.createTempDirectory(scratch, prefix);
    }
}
