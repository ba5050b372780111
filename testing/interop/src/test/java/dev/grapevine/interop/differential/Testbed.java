package dev.grapevine.interop.differential;

import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.interop.lab.CouchDb;
import dev.grapevine.interop.lab.Folders;
import dev.grapevine.node.NodeResources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** All seeds share the keys, the chaincode and the reference peer, which joins the channel of each seed. */
final class Testbed implements AutoCloseable {
    final Path directory;
    final NetworkDescription network;
    final NodeResources resources = NodeResources.create();
    final RelayChaincode chaincode;
    final Peer reference;
    final Optional<ServiceUser> serviceUser;

    /** Fabric's {@code peer} program. Without it the reference is a Grapevine peer, and no step involves a Go peer. */
    final Optional<Path> goProgram;

    private final Deque<Runnable> cleanups = new ArrayDeque<>();
    private @Nullable CouchDb couchDb;

    Testbed(Path directory, Optional<Path> goProgram) throws IOException {
        this.directory = directory;
        this.goProgram = goProgram;
        cleanups.push(resources::close);
        try {
            network = NetworkDescription.local(directory.resolve("keys"), 2, 2);
            network.generate();
            serviceUser = ServiceUser.in(directory);
            chaincode = new RelayChaincode();
            cleanups.push(chaincode::close);
            reference = new Peer(this, 0, directory.resolve("reference"), Map.of());
            cleanups.push(reference::close);
            reference.start(goProgram.isPresent());
            chaincode.installOn(reference);
        } catch (IOException | RuntimeException | AssertionError e) {
            close();
            throw e;
        }
    }

    /** Starts CouchDB when the first seed needs it. */
    CouchDb couchDb() throws IOException {
        if (couchDb == null) {
            Files.createDirectories(directory.resolve("logs"));
            couchDb = new CouchDb(directory);
            cleanups.push(couchDb::close);
        }
        return couchDb;
    }

    /** Replaces CouchDB by an empty one at the same address. */
    void emptyCouchDb() throws IOException {
        couchDb().close();
        couchDb = null;
        Folders.delete(directory.resolve("couchdb"));
        couchDb();
    }

    /** Has a resource closed after the last seed. */
    void onClose(Runnable cleanup) {
        cleanups.addLast(cleanup);
    }

    @Override
    public void close() {
        cleanups.forEach(Runnable::run);
    }
}
