package dev.grapevine.chaincode.launch;

import dev.grapevine.base.time.Scheduler;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.install.Archive;
import dev.grapevine.chaincode.install.ChaincodePackage;
import dev.grapevine.chaincode.install.InstalledPackages;
import dev.grapevine.proto.Meters;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.Executor;

/**
 * Holds the resources that the launches of all packages of a peer share.
 *
 * @param loop on which the state of packages changes
 * @param threads on which packages are read and launchers are called; each task gets a thread of its own
 * @param startTimeout how long a launch may take, including a build that is still missing
 */
public record LaunchContext(
        Launcher launcher,
        InstalledPackages packages,
        Scheduler loop,
        Executor threads,
        Duration startTimeout,
        Meters meters) {

    /** Reads an installed package from the disk. */
    ChaincodePackage read(PackageId id) {
        try {
            Archive.Packed file =
                    packages.archive(id).orElseThrow(() -> new IOException("the package " + id + " is not installed"));
            return ChaincodePackage.installed(id, file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
