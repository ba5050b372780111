package dev.grapevine.devnet.build;

import com.google.common.io.Resources;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/**
 * Prepares the command for a contract's probe, which is a process for second simulations whose clock is set back. Only another clock can
 * tell a date of the machine from one that comes from the transaction's timestamp, the arguments, the state or a constant.
 *
 * <p>Node.js gets a preloaded script, and Java an agent. Go gets a second build with an overlay, if the sources read
 * the clock. The endorsers' processes are never modified.
 */
public final class Probes {
    /** This changes every field of a date and a time. A clock that is behind leaves the deadlines in a transaction's input in the future. */
    public static final Duration CLOCK_LAG =
            Duration.ofDays(400).plusHours(1).plusMinutes(31).plusSeconds(31);

    /** This JVM may lack the module that the agent needs, so it must not load these classes. */
    private static final List<String> AGENT_CLASSES = List.of("ProbeAgent", "ClassFile", "Hooks");

    private static final String AGENT_PACKAGE = "dev.grapevine.devnet.agent.";

    private static final String AGENT_JAR = "probe.jar";

    private Probes() {}

    /**
     * Returns the probe's command, if the contract can have a probe.
     *
     * @param toolchain empty for a Java contract on a class path
     * @param command runs the build that has just been made
     */
    public static Optional<List<String>> command(
            Optional<Toolchain> toolchain, Workspace workspace, List<String> command) throws IOException {
        if (toolchain.filter(GoToolchain.class::isInstance).isPresent()) {
            return GoProbe.build(workspace);
        }
        Path output = workspace.output().toAbsolutePath();
        List<String> probe = new ArrayList<>(command);
        probe.add(
                1,
                toolchain.filter(NodeToolchain.class::isInstance).isPresent()
                        ? nodeOption(command.get(0), output)
                        : javaOption(output));
        return Optional.of(probe);
    }

    private static String nodeOption(String program, Path output) throws IOException {
        String script = new String(resource("probe.cjs"), StandardCharsets.UTF_8)
                .replace("LAG_MILLIS", Long.toString(CLOCK_LAG.toMillis()));
        Path file = Files.writeString(output.resolve("probe.cjs"), script);
        // The option of npm replaces the variable.
        return program.equals("node")
                ? "--require=" + file
                : "--node-options=" + System.getenv().getOrDefault("NODE_OPTIONS", "") + " --require " + quoted(file);
    }

    private static String javaOption(Path output) throws IOException {
        Manifest manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.putValue("Premain-Class", AGENT_PACKAGE + AGENT_CLASSES.get(0));
        attributes.putValue("Boot-Class-Path", AGENT_JAR);
        attributes.putValue("Can-Retransform-Classes", "true");

        Path file = output.resolve(AGENT_JAR);
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file), manifest)) {
            for (String name : AGENT_CLASSES) {
                String entry = AGENT_PACKAGE.replace('.', '/') + name + ".class";
                jar.putNextEntry(new JarEntry(entry));
                jar.write(resource("/" + entry));
            }
        }
        return "-javaagent:" + file + "=" + CLOCK_LAG.toMillis();
    }

    static byte[] resource(String name) throws IOException {
        return Resources.toByteArray(Resources.getResource(Probes.class, name));
    }

    /** Quotes a path for JSON or for {@code NODE_OPTIONS}. */
    static String quoted(Path path) {
        return '"' + path.toString().replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
