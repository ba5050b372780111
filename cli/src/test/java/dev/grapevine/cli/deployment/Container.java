package dev.grapevine.cli.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs an image as a container engine would, but with Linux's own tools. It needs root. The container has a network of its own, with no way out. */
final class Container implements AutoCloseable {
    static final String ADDRESS = "10.77.0.2";

    private static final String PREPARATION = """
        set -e
        mkdir upper work root
        mount -t overlay -o "lowerdir=$LOWER,upperdir=upper,workdir=work" overlay root
        mkdir -p root/dev root/etc root/proc root/sys/fs/cgroup
        mount -t proc proc root/proc
        for device in null zero random urandom; do touch root/dev/$device && mount --bind /dev/$device root/dev/$device; done
        ip link set lo up
        ip address add %1$s/32 dev lo
        hostname peer0
        printf '127.0.0.1 localhost\\n%1$s peer0 peer0.org1.lab\\n' >root/etc/hosts
        """.formatted(ADDRESS);

    private final Image image;
    private final Path directory;
    private final StringBuilder script = new StringBuilder(PREPARATION);
    private final Map<String, String> variables = new LinkedHashMap<>();
    private String workingDirectory = "/";
    private int user;
    private Process process;

    /** An unpacked image, with the {@code config} section of its configuration. */
    record Image(Path root, JsonNode config) {
        static Image unpack(Path archive, Path directory) throws IOException, InterruptedException {
            Path root = Files.createDirectory(directory.resolve("root"));
            output("tar", "-xf", archive.toString(), "-C", directory.toString());
            ObjectMapper json = new ObjectMapper();
            JsonNode manifest =
                    json.readTree(directory.resolve("manifest.json").toFile()).get(0);
            for (JsonNode layer : manifest.get("Layers")) {
                output("tar", "-xzf", directory.resolve(layer.asText()).toString(), "-C", root.toString());
            }
            Path config = directory.resolve(manifest.get("Config").asText());
            return new Image(root, json.readTree(config.toFile()).get("config"));
        }
    }

    /** @param directory a new one for the container's own files */
    Container(Image image, Path directory) {
        this.image = image;
        this.directory = directory;
        image.config().get("Env").forEach(variable -> variables(variable.asText()));
    }

    static String output(String... command) throws IOException, InterruptedException {
        Process tool = new ProcessBuilder(command).redirectErrorStream(true).start();
        String text = new String(tool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        tool.waitFor();
        return text;
    }

    /** Sets variables, of which each line has one as {@code NAME=VALUE}. */
    Container variables(String lines) {
        lines.lines().map(line -> line.split("=", 2)).forEach(parts -> variables.put(parts[0], parts[1]));
        return this;
    }

    Container mount(Path source, String target) {
        String create = Files.isDirectory(source) ? "mkdir -p" : "touch";
        script.append("%s 'root%s' && mount --bind '%s' 'root%2$s'\n".formatted(create, target, source));
        return this;
    }

    /** Runs a shell command on the container's files before the start. They are below {@code root}. */
    Container prepare(String command) {
        script.append(command).append('\n');
        return this;
    }

    /** Shows a limit where an engine does, but does not enforce it. */
    Container memory(long bytes) {
        script.append("echo %d >root/sys/fs/cgroup/memory.max\n".formatted(bytes));
        return this;
    }

    /** Runs the command as a user without capabilities. */
    Container user(int id) {
        user = id;
        return this;
    }

    Container in(String path) {
        workingDirectory = path;
        return this;
    }

    /** Starts a command, or the image's own if there are no words. */
    Container start(String... words) throws IOException {
        List<String> command = new ArrayList<>(List.of("chroot", "root"));
        if (user != 0) {
            command.addAll(List.of("setpriv", "--reuid=" + user, "--regid=" + user, "--clear-groups"));
            command.addAll(List.of("--inh-caps=-all", "--bounding-set=-all", "--no-new-privs"));
        }
        command.addAll(List.of("env", "--ignore-environment", "--chdir=" + workingDirectory));
        variables.forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(List.of(words));
        if (words.length == 0) {
            image.config().get("Cmd").forEach(word -> command.add(word.asText()));
        }
        return run(command);
    }

    /** Starts the image's entry point as the image's user. It needs no tools in the image. */
    Container enter(String... arguments) throws IOException {
        return execute(Manifests.texts(image.config().get("Entrypoint")), arguments);
    }

    /** Starts another program in the place of the entry point. */
    Container execute(List<String> program, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("env", "--ignore-environment"));
        variables.forEach((name, value) -> command.add(name + "=" + value));
        // The host's chroot is not on the image's path.
        command.add("PATH=/usr/sbin:/usr/bin:" + variables.get("PATH"));
        command.addAll(
                List.of("chroot", "--userspec=" + image.config().get("User").asText(), "root"));
        command.addAll(program);
        command.addAll(List.of(arguments));
        return run(command);
    }

    private Container run(List<String> inside) throws IOException {
        List<String> command =
                new ArrayList<>(List.of("unshare", "--mount", "--net", "--uts", "--pid", "--kill-child"));
        command.addAll(List.of("sh", "-c", script + "exec \"$@\"", "sh"));
        command.addAll(inside);
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile());
        builder.environment().put("LOWER", image.root().toString());
        process = builder.start();
        return this;
    }

    String log() throws IOException {
        return new String(Files.readAllBytes(directory.resolve("log")), StandardCharsets.UTF_8);
    }

    /** Lets a moment pass, and fails if the container exits. */
    void keepsRunning() throws IOException, InterruptedException {
        assertThat(process.waitFor(200, TimeUnit.MILLISECONDS)).as(log()).isFalse();
    }

    void await(String text) throws IOException, InterruptedException {
        while (!log().contains(text)) {
            keepsRunning();
        }
    }

    /** The HTTP status that a probe with a timeout of five seconds gets; 0 for none. */
    int probe(String url) throws IOException, InterruptedException {
        return Integer.parseInt(output(
                "nsenter",
                "--net",
                "--target=" + process.pid(),
                "curl",
                "--silent",
                "--insecure",
                "--noproxy",
                "*",
                "--max-time",
                "5",
                "--output",
                "/dev/null",
                "--write-out",
                "%{http_code}",
                url));
    }

    /** Sends SIGTERM to the container's first process, and returns the exit status. */
    int stop() throws InterruptedException {
        process.children().forEach(ProcessHandle::destroy);
        return exitStatus();
    }

    int exitStatus() throws InterruptedException {
        return process.waitFor();
    }

    @Override
    public void close() {
        if (process != null) {
            process.children().forEach(ProcessHandle::destroyForcibly);
            process.onExit().join();
        }
    }
}
