package dev.grapevine.cli.node.init;

import com.google.protobuf.ByteString;
import dev.grapevine.base.files.DurableDirectories;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** The files of a peer's folder, in memory until all of them have been tried. */
final class PeerFolder {
    static final String CORE_YAML = "core.yaml";
    static final String MSP = "msp";
    static final String TLS_ROOTS = "tls/ca.crt";
    static final String TLS_CERTIFICATE = "tls/server.crt";
    static final String TLS_KEY = "tls/server.key";

    private final Map<String, ByteString> files = new TreeMap<>();

    void put(String name, ByteString content) {
        files.put(name, content);
    }

    ByteString get(String name) {
        return files.getOrDefault(name, ByteString.EMPTY);
    }

    /** Takes a file, or the files of a folder, under the given name. Takes nothing if there is neither. */
    void copy(Path from, String name) {
        if (Files.isRegularFile(from)) {
            put(name, Input.read(from));
        }
        Listing.files(from).forEach(file -> put(name + "/" + file.getFileName(), Input.read(file)));
    }

    /** Writes all files into a new or empty folder, or none. Only the owner can enter the folder, since it has private keys. */
    void writeTo(Path folder) {
        try {
            PrivateFiles.createFolder(folder);
            PrivateFiles.restrictFolder(folder);
            for (Map.Entry<String, ByteString> entry : files.entrySet()) {
                Path file = folder.resolve(entry.getKey());
                Files.createDirectories(file.getParent());
                Files.write(file, entry.getValue().toByteArray());
            }
            DurableDirectories.syncTree(folder);
        } catch (IOException e) {
            removeWritten(folder, e);
            throw new CommandFailure("cannot write into", folder, e);
        }
    }

    /** A second attempt would refuse a folder that is not empty. */
    private void removeWritten(Path folder, IOException failure) {
        for (String name : files.keySet()) {
            Path top = folder.resolve(Path.of(name).getName(0));
            try {
                PrivateFiles.deleteTree(top);
            } catch (IOException e) {
                failure.addSuppressed(e);
            }
        }
    }
}
