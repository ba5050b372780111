package dev.grapevine.devnet.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Builds the contracts of one language. */
public interface Toolchain {
    /**
     * Builds the contract.
     *
     * @param changed whether a source is known to have changed; otherwise an output that is up to date may be used
     * @return the command that runs the contract, to which {@code --peer.address} will be added
     * @throws IOException with the compiler's output if the build fails
     */
    List<String> build(Workspace workspace, boolean changed) throws IOException;

    /** Returns why a peer could not build or launch these sources, although the last {@link #build} has succeeded. */
    List<String> peerObjections(Path sources) throws IOException;

    /** Returns whether a process loads its code from the contract's directory, so that an edit changes the next process even without a build. */
    default boolean runsInPlace() {
        return false;
    }

    /** Returns whether a file can affect the contract. The path is relative, with forward slashes. */
    boolean isSource(String file);

    /** Returns whether builds write sources of this kind. The path is relative, with forward slashes. */
    default boolean mayWrite(String file) {
        return false;
    }

    /** Returns whether a directory holds only outputs or dependencies. The path is relative, with forward slashes. */
    boolean isGenerated(String directory);

    /** Returns whether a command runs the launcher of a shim, which can dial a peer however the project deploys it. */
    static boolean canDial(List<String> command) {
        return command.get(0).equals("node") || command.contains(JavaToolchain.ROUTER);
    }

    /**
     * Selects the toolchain by the files in a directory.
     *
     * @throws IOException if the directory holds no contract of a known language
     */
    static Toolchain of(Path sources) throws IOException {
        if (!Files.isDirectory(sources)) {
            throw new IOException("there is no directory " + sources);
        } else if (GoToolchain.recognises(sources)) {
            return new GoToolchain();
        } else if (JavaToolchain.recognises(sources)) {
            return new JavaToolchain();
        } else if (NodeToolchain.recognises(sources)) {
            return new NodeToolchain(sources);
        }
        throw new IOException(sources + " holds no contract: it has no go.mod, package.json, pom.xml or build.gradle");
    }
}
