package dev.grapevine.chaincode.launch;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.install.ChaincodePackage;
import java.io.IOException;
import java.time.Duration;
import java.util.SortedMap;

/** A package that is ready to run. A build does not hold the package's bytes, which may be many. */
@FunctionalInterface
public interface Build {
    /**
     * Starts the chaincode, or begins to connect to it, within a bounded time. The previous instance has stopped by then.
     *
     * @throws IOException if nothing could be started; a {@link LaunchException} adds Fabric's words for clients
     */
    Instance start() throws IOException;

    /** The index definitions and other files for the state database, by paths such as {@code statedb/couchdb/indexes/owner.json}. */
    default SortedMap<String, ByteString> databaseFiles(ChaincodePackage source) throws IOException {
        return source.databaseFiles();
    }

    /** Refuses a new package for a mistake that is tolerated in packages that are installed already. */
    default void checkForInstallation(ChaincodePackage source) throws IOException {}

    /** Whether the build is an image or a directory that somebody may have removed, so that it is looked up again after a failed launch. */
    default boolean canVanish() {
        return true;
    }

    /** The number of failed launches in a row after which only a proposal starts the chaincode. Each may leave something behind, such as a Job. */
    default int unaskedStarts() {
        return 5;
    }

    /** Whether a chaincode that has crashed is started again before a proposal asks for it. */
    default boolean restartsAfterCrash() {
        return true;
    }

    /** The longest backoff between two launches that no proposal has asked for. */
    default Duration longestBackoff() {
        return CrashLoop.LONGEST;
    }
}
