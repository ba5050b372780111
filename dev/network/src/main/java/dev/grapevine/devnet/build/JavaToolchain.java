package dev.grapevine.devnet.build;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Builds a runnable jar with Gradle or Maven, without its tests. As in Fabric, Gradle comes first, and so does a project's wrapper. */
public final class JavaToolchain implements Toolchain {
    /** The shim's main class. */
    public static final String ROUTER = "org.hyperledger.fabric.contract.ContractRouter";

    private static final Pattern SOURCE =
            Pattern.compile("(.*/)?src/main/.*(?<![~#])|.*(pom\\.xml|\\.(gradle|kts|properties|toml|json))");
    private static final Pattern GENERATED = Pattern.compile("(?!(.*/)?src/main/)(.*/)?(target|build|bin|out)");

    private static final Pattern COLLECTOR =
            Pattern.compile("-XX:\\+Use(G1|Parallel|Z|Shenandoah|Epsilon|ConcMarkSweep)GC");

    /** The task of Gradle's application plugin, with which Fabric's test network builds a contract. */
    private static final String DISTRIBUTION = "installDist";

    /** Windows allows 32,767 characters in a command line, and Linux 128 KiB in one argument. */
    private static final int LONGEST_COMMAND = 30_000;

    static boolean recognises(Path sources) {
        return gradleScript(sources).isPresent() || Files.exists(sources.resolve("pom.xml"));
    }

    private static Optional<Path> gradleScript(Path sources) {
        return Stream.of("build.gradle", "build.gradle.kts")
                .map(sources::resolve)
                .filter(Files::exists)
                .findFirst();
    }

    /** Returns the command for a JVM that starts quickly. */
    public static List<String> command(String java, String classPath, String mainClass) {
        return command(java, classPath, mainClass, System.getenv());
    }

    static List<String> command(String java, String classPath, String mainClass, Map<String, String> environment) {
        List<String> command = new ArrayList<>(List.of(java));
        // A JVM refuses to start with two collectors.
        if (Stream.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")
                .noneMatch(name ->
                        COLLECTOR.matcher(environment.getOrDefault(name, "")).find())) {
            command.add("-XX:+UseSerialGC");
        }
        // An empty list would send the connection to the network through a proxy.
        Optional.ofNullable(System.getProperty("http.nonProxyHosts"))
                .ifPresent(hosts -> command.add("-Dhttp.nonProxyHosts=localhost|" + hosts));
        Collections.addAll(
                command,
                "-XX:TieredStopAtLevel=1",
                "-Xms32m",
                // Java 24 and later warn of the shim's libraries. Older versions ignore these options.
                "-XX:+IgnoreUnrecognizedVMOptions",
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-cp",
                classPath,
                mainClass);
        return List.copyOf(command);
    }

    /** Moves the arguments of a {@link #command} into a file in a directory, if they are too long for a command line. */
    public static List<String> shortened(List<String> command, Path directory) throws IOException {
        if (String.join(" ", command).length() <= LONGEST_COMMAND) {
            return command;
        }
        List<String> quoted = command.stream()
                .skip(1)
                .map(argument -> '"' + argument.replace("\\", "\\\\").replace("\"", "\\\"") + '"')
                .toList();
        // Java's launcher reads the file in the encoding of file names.
        Charset encoding = Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));
        Path file = Files.write(directory.resolve("java.options"), quoted, encoding);
        return List.of(command.get(0), "@" + file.toAbsolutePath());
    }

    @Override
    public List<String> build(Workspace workspace, boolean changed) throws IOException {
        Path sources = workspace.sources();
        Optional<String> task = gradleTask(sources);
        Path outputs = sources.resolve(task.isPresent() ? "build/libs" : "target");
        Optional<RunnableJar> jar = changed ? Optional.empty() : jarIn(outputs, task);
        if (jar.isEmpty()
                || new SourceFiles(sources, this, List.of(), workspace.output())
                        .changedAfter(jar.get().time())) {
            compile(workspace, task);
            jar = jarIn(outputs, task);
        }
        return jar.orElseThrow(() -> new IOException("the build has left no jar with a Main-Class in " + outputs
                        + "; set it to org.hyperledger.fabric.contract.ContractRouter in the manifest"))
                .commandFor(workspace.output().resolve("chaincode.jar"));
    }

    /** Fabric's image runs Maven or the task {@code shadowJar}, and keeps only {@code chaincode.jar}. */
    @Override
    public List<String> peerObjections(Path sources) throws IOException {
        Optional<String> task = gradleTask(sources);
        if (task.isPresent() && !task.get().equals("shadowJar")) {
            return List.of("a peer runs Gradle's task shadowJar, which the build lacks; add the Shadow plugin");
        }
        String name = task.isPresent() ? "build/libs/chaincode.jar" : "target/chaincode.jar";
        Optional<RunnableJar> jar = RunnableJar.read(sources.resolve(name));
        // Another profile may have built the jar that runs here.
        Path script = gradleScript(sources).orElse(sources.resolve("pom.xml"));
        boolean fits = jar.isPresent()
                ? jar.get().hasShim()
                : Files.readString(script, StandardCharsets.ISO_8859_1).contains("chaincode.jar");
        return fits ? List.of() : List.of("a peer runs only " + name + "; build that jar with all libraries in it");
    }

    /** Returns the task that builds the contract, unless it is a Maven project. */
    private static Optional<String> gradleTask(Path sources) throws IOException {
        Optional<Path> file = gradleScript(sources);
        if (file.isEmpty()) {
            return Optional.empty();
        }
        String script = Files.readString(file.get(), StandardCharsets.ISO_8859_1);
        if (script.contains("shadow")) {
            return Optional.of("shadowJar");
        }
        return Optional.of(script.contains("application") && !script.contains("Main-Class") ? DISTRIBUTION : "jar");
    }

    private static Optional<RunnableJar> jarIn(Path outputs, Optional<String> task) throws IOException {
        return task.equals(Optional.of(DISTRIBUTION))
                ? RunnableJar.installedFrom(outputs)
                : RunnableJar.newestIn(outputs);
    }

    private static void compile(Workspace workspace, Optional<String> task) throws IOException {
        if (task.isPresent()) {
            workspace.run(tool(workspace, "gradle"), "--quiet", task.get());
        } else {
            workspace.run(tool(workspace, "mvn"), "--batch-mode", "--quiet", "-Dmaven.test.skip", "package");
        }
    }

    private static String tool(Workspace workspace, String name) {
        return Executables.LOCAL
                .ofProject(workspace.sources(), name + "w")
                .orElseGet(() -> Executables.LOCAL.installed(name));
    }

    @Override
    public boolean isSource(String file) {
        // Maven's shade plugin writes this file.
        return SOURCE.matcher(file).matches() && !file.endsWith("dependency-reduced-pom.xml");
    }

    @Override
    public boolean mayWrite(String file) {
        return file.endsWith(".json") && !file.startsWith("src/");
    }

    @Override
    public boolean isGenerated(String directory) {
        return GENERATED.matcher(directory).matches();
    }
}
