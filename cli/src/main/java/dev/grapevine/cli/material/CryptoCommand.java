package dev.grapevine.cli.material;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.Output;
import dev.grapevine.crypto.generate.CryptoConfig;
import dev.grapevine.crypto.generate.OrganisationMaterial;
import dev.grapevine.crypto.generate.OrganisationSpec;
import dev.grapevine.crypto.generate.Validity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Makes keys and certificates. */
@Command(
        name = "crypto",
        description = "Generate keys and certificates for development and tests.",
        mixinStandardHelpOptions = true)
public final class CryptoCommand {
    /** Does what cryptogen generate does. */
    @Command(
            name = "generate",
            description = {
                "Generate organisations' keys and certificates from cryptogen's configuration, in"
                        + " cryptogen's layout.",
                "If an organisation already exists, it is left unchanged and the command fails."
            },
            mixinStandardHelpOptions = true)
    void generate(
            @Mixin Output output,
            @Option(
                            names = "--config",
                            required = true,
                            paramLabel = "FILE",
                            description =
                                    "The crypto-config.yaml that lists the organisations, peers, orderers and users.")
                    Path config,
            @Option(
                            names = "--output",
                            paramLabel = "DIR",
                            defaultValue = "crypto-config",
                            description = "The output directory (${DEFAULT-VALUE}).")
                    Path directory,
            @Option(
                            names = "--replace",
                            description =
                                    "Create new CAs for existing organisations. Certificates from the old CAs become"
                                            + " unusable.")
                    boolean replace) {
        List<OrganisationSpec> specs = specs(config);
        if (!replace) {
            specs.forEach(spec -> demandNew(spec.folder(directory)));
        }
        List<String> folders =
                output.during(() -> "generating keys and certificates", () -> generate(specs, directory));
        ObjectNode json = Json.object();
        folders.forEach(json.putArray("organisations")::add);
        output.print(json, String.join(System.lineSeparator(), folders));
    }

    /** Does what cryptogen extend does. */
    @Command(
            name = "extend",
            description = {
                "Generate the missing keys and certificates of peers, orderers and users, using their"
                        + " organisations' existing CAs.",
                "If at least one organisation exists, missing organisations are created too. Existing"
                        + " files are left unchanged."
            },
            mixinStandardHelpOptions = true)
    void extend(
            @Mixin Output output,
            @Option(
                            names = "--config",
                            required = true,
                            paramLabel = "FILE",
                            description =
                                    "The crypto-config.yaml that lists the organisations, peers, orderers and users.")
                    Path config,
            @Option(
                            names = "--input",
                            paramLabel = "DIR",
                            defaultValue = "crypto-config",
                            description = "The directory with the existing organisations (${DEFAULT-VALUE}).")
                    Path directory) {
        List<OrganisationSpec> specs = specs(config);
        if (specs.stream().noneMatch(spec -> Files.exists(spec.folder(directory)))) {
            throw new CommandFailure("no organisation of " + config + " is in " + directory.toAbsolutePath()
                    + "; give their directory with --input, or create them with 'grapevine crypto generate'");
        }
        List<String> members = new ArrayList<>();
        try {
            for (OrganisationSpec spec : specs) {
                if (Files.exists(spec.folder(directory))) {
                    OrganisationMaterial.extend(
                                    spec, directory, Validity.startingNow(Instant.now()), new SecureRandom())
                            .forEach(member -> members.add(member.name()));
                } else {
                    members.addAll(generate(List.of(spec), directory));
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            throw new CommandFailure("cannot extend the organisations in " + directory, e);
        }
        ObjectNode json = Json.object();
        members.forEach(json.putArray("added")::add);
        output.print(json, members.isEmpty() ? "nothing is missing" : String.join(System.lineSeparator(), members));
    }

    private static List<String> generate(List<OrganisationSpec> specs, Path directory) {
        SecureRandom random = new SecureRandom();
        Validity validity = Validity.startingNow(Instant.now());
        List<String> folders = new ArrayList<>();
        try {
            for (OrganisationSpec spec : specs) {
                Path folder =
                        OrganisationMaterial.generate(spec, validity, random).publishAs(spec.folder(directory));
                folders.add(folder.toString());
            }
        } catch (IOException e) {
            throw new CommandFailure("cannot write to " + directory, e);
        }
        return folders;
    }

    private static void demandNew(Path organisation) {
        if (Files.exists(organisation)) {
            throw new CommandFailure("there is an organisation in " + organisation
                    + " already; give another --output, or --replace to replace its CAs");
        }
    }

    private static List<OrganisationSpec> specs(Path config) {
        try {
            return CryptoConfig.parse(Input.read(config));
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(config + " cannot be used", e);
        }
    }
}
