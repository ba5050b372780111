package dev.grapevine.cli.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.CommandFailure;
import dev.grapevine.cli.Json;
import dev.grapevine.cli.Output;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.crypto.generate.OrganisationMaterial;
import dev.grapevine.crypto.generate.OrganisationSpec;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.proto.admin.MemberUse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes the certificates of a cluster, and shows who is in it. */
@Command(
        name = "cluster",
        description = "Create the certificates of a cluster without a ledger, and list its members.",
        mixinStandardHelpOptions = true)
public final class ClusterCommand {
    @Command(
            name = "init",
            description = {
                "Create the CAs and member certificates of a cluster, with one directory per member in" + " DIR/peers.",
                "Members need nothing else from DIR. Commands use the identity in" + " DIR/users/Admin@cluster."
            },
            mixinStandardHelpOptions = true)
    void init(
            @Mixin Output output,
            @Parameters(
                            arity = "1..*",
                            paramLabel = "HOST",
                            description =
                                    "Each member's name, by which others dial it. NAME=ADDRESS,... adds further IP addresses"
                                            + " and host names.")
                    List<String> hosts,
            @Option(
                            names = "--output",
                            paramLabel = "DIR",
                            defaultValue = "cluster",
                            description = "The output directory (${DEFAULT-VALUE}).")
                    Path directory) {
        if (Files.exists(directory)) {
            throw new CommandFailure(directory + " already exists; give another --output");
        }
        output.during(() -> "generating keys and certificates", () -> write(hosts, directory));
        List<String> names = hosts.stream().map(host -> host.split("=", 2)[0]).toList();
        ObjectNode json = Json.object();
        names.forEach(name -> json.withArray("members")
                .add(directory.resolve("peers").resolve(name).toString()));
        output.print(json, directory + " has the certificates of " + String.join(", ", names));
    }

    private static void write(List<String> hosts, Path directory) {
        try {
            OrganisationMaterial.generate(
                            OrganisationSpec.members(hosts), Validity.startingNow(Instant.now()), new SecureRandom())
                    .writeInto(directory);
        } catch (IllegalArgumentException e) {
            throw new CommandFailure("cannot create the certificates", e);
        } catch (IOException e) {
            throw new CommandFailure("cannot write to " + directory, e);
        }
    }

    @Command(
            name = "members",
            description = "List the live members that a node sees, starting with itself. Only for administrators.",
            mixinStandardHelpOptions = true)
    void members(@Mixin ConnectionOptions node) {
        MemberAnswers.print(node, MemberUse.newBuilder().setList(true), "no member");
    }
}
