package dev.grapevine.cli.client;

import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.crypto.msp.KeySource;
import dev.grapevine.node.config.BccspReader;
import dev.grapevine.node.config.ConfigurationException;
import dev.grapevine.node.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Finds a caller's key outside its MSP directory, as Fabric's commands do: by {@code peer.BCCSP} in {@code core.yaml} and in the variables. */
final class CallerKeys {
    private CallerKeys() {}

    /** @throws CommandFailure if these settings are wrong */
    static KeySource of(Map<String, String> environment) {
        Path file = Settings.fileIn(Path.of(environment.getOrDefault("FABRIC_CFG_PATH", ".")));
        try {
            Settings settings = Files.isRegularFile(file)
                    ? Settings.read(file, environment)
                    : new Settings(Map.of(), environment, file);
            KeySource keys = BccspReader.read(settings);
            List<String> faults = settings.faults().stream()
                    .filter(fault -> fault.startsWith("peer.BCCSP"))
                    .toList();
            if (!faults.isEmpty()) {
                throw new CommandFailure("the caller's key cannot be used: " + String.join("; ", faults));
            }
            return keys;
        } catch (IOException e) {
            throw new CommandFailure("cannot read", file, e);
        } catch (ConfigurationException e) {
            throw new CommandFailure("the caller's key is not in its MSP directory, and " + e.getMessage());
        }
    }
}
