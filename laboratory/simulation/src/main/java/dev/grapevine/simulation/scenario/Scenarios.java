package dev.grapevine.simulation.scenario;

import com.google.protobuf.ByteString;
import dev.grapevine.base.yaml.YamlText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Finds scenarios: those that come with the project by their names, others by their files. */
public final class Scenarios {
    /** The scenarios that come with the project. */
    public static final List<String> NAMES = List.of(
            "lan",
            "wan-loss",
            "crash-third",
            "partition-heal",
            "byzantine-tenth",
            "slow-fifth",
            "mixed-fabric",
            "mixed-faults",
            "many-organisations",
            "vanishing-leader");

    private Scenarios() {}

    /**
     * One of {@link #NAMES}, or a file.
     *
     * @throws ScenarioException if there is no such scenario, or something in it is wrong
     */
    public static Scenario find(String nameOrFile) throws ScenarioException {
        if (NAMES.contains(nameOrFile)) {
            return read(nameOrFile, resource(nameOrFile + ".yaml"));
        }
        Path file = Path.of(nameOrFile);
        try {
            String fileName = String.valueOf(file.getFileName());
            return read(fileName.replaceFirst("\\.ya?ml$", ""), ByteString.copyFrom(Files.readAllBytes(file)));
        } catch (IOException e) {
            throw new ScenarioException("the scenario '" + nameOrFile
                    + "' is not a readable file; give a file or one of " + String.join(", ", NAMES));
        }
    }

    private static ByteString resource(String name) {
        try (InputStream stream = Scenarios.class.getResourceAsStream(name)) {
            if (stream == null) {
                throw new IllegalStateException("the scenario " + name + " is missing from the module");
            }
            return ByteString.readFrom(stream);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Reads a scenario.
     *
     * @param name what to call it
     * @throws ScenarioException naming the key that is wrong, its value and what would be right
     */
    public static Scenario parse(String name, String yaml) throws ScenarioException {
        return read(name, ByteString.copyFromUtf8(yaml));
    }

    private static Scenario read(String name, ByteString file) throws ScenarioException {
        Object parsed;
        try {
            parsed = YamlText.parse(file);
        } catch (IllegalArgumentException e) {
            throw new ScenarioException("scenario " + name + " " + e.getMessage());
        }
        return Scenario.read(name, Section.of("", parsed));
    }
}
