package dev.grapevine.cli.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.base.files.DurableDirectories;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.client.ScopeOption;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.Output;
import dev.grapevine.crypto.generate.NodeSpec;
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
                "Create the CAs and member certificates of a cluster, with one directory per member in DIR/peers.",
                "If DIR already has a cluster, the members are added to it.",
                "Each member needs only its own directory. Commands use the identity in DIR/users/Admin@cluster."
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
        if (Files.exists(directory) && !Files.isDirectory(directory.resolve("ca"))) {
            throw new CommandFailure(directory + " already exists and has no CA; give another --output");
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
            OrganisationSpec spec = OrganisationSpec.members(hosts);
            Validity validity = Validity.startingNow(Instant.now());
            if (Files.exists(directory)) {
                add(OrganisationMaterial.readAuthorities(spec, directory, validity, new SecureRandom()), directory);
            } else {
                DurableDirectories.syncTree(OrganisationMaterial.generate(spec, validity, new SecureRandom())
                        .writeInto(directory));
            }
        } catch (IllegalArgumentException e) {
            throw new CommandFailure("cannot create the certificates", e);
        } catch (IOException e) {
            throw new CommandFailure("cannot write to " + directory, e);
        }
    }

    private static void add(OrganisationMaterial cluster, Path directory) throws IOException {
        for (NodeSpec member : cluster.spec().nodes()) {
            Path existing = directory.resolve("peers").resolve(member.commonName());
            if (Files.exists(existing)) {
                throw new CommandFailure(existing + " already exists; name only new members, or give another --output");
            }
        }
        for (NodeSpec member : cluster.spec().nodes()) {
            cluster.writeNode(directory, member);
        }
    }

    @Command(
            name = "members",
            description = "List the live members that a node sees, starting with itself. Only for administrators.",
            mixinStandardHelpOptions = true)
    void members(@Mixin ConnectionOptions node) {
        MemberAnswers.print(node, new ScopeOption(), MemberUse.newBuilder().setList(true), "no member");
    }
}
