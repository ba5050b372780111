package dev.grapevine.cli.verify;

import com.google.protobuf.ByteString;
import dev.grapevine.base.json.GoJson;
import dev.grapevine.base.json.JsonException;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.crypto.policy.PolicyTree;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Evaluates a policy over a set of signatures. */
@Command(
        name = "policy",
        description = {
            "Check whether a set of signatures satisfies a policy. The policy comes from its own"
                    + " file, from a configuration group file, or from the channel configuration.",
            "The identities are validated by the MSPs in the configuration block."
        },
        mixinStandardHelpOptions = true)
final class VerifyPolicyCommand implements Callable<Integer> {
    /** The channel group's own name, with which absolute policy paths start. */
    private static final String ROOT = "Channel";

    @Mixin
    private Findings findings;

    @Option(
            names = {"--config-block", "--config"},
            required = true,
            paramLabel = "BLOCK",
            description = "The configuration block that defines the MSPs.")
    private Path config = Path.of("");

    @ArgGroup(multiplicity = "1")
    private Which which = new Which();

    @Option(
            names = "--signatures",
            required = true,
            paramLabel = "FILE",
            description = "A JSON array of {identity_file, data, signature}, or an object with such an array in"
                    + " signature_set. Data and signature are hexadecimal, and identity files are relative to"
                    + " this file.")
    private Path signatures = Path.of("");

    /** The policy: a file, or a name in a group. */
    static final class Which {
        @Option(names = "--policy", paramLabel = "FILE", description = "A serialised common.SignaturePolicyEnvelope.")
        private @Nullable Path policy;

        @ArgGroup(exclusive = false)
        private @Nullable Named named;
    }

    /** A policy by its name. */
    static final class Named {
        @Option(
                names = "--group",
                paramLabel = "FILE",
                description = "A serialised common.ConfigGroup to use as the channel group; without it, --name is"
                        + " looked up in the configuration block.")
        private @Nullable Path group;

        @Option(
                names = "--name",
                required = true,
                paramLabel = "PATH",
                description = "The policy, such as /Channel/Application/Readers.")
        private String name = "";
    }

    @Override
    public Integer call() {
        findings.print(Json.object(), "satisfied", Findings.refusal(this::check));
        return findings.exitCode();
    }

    private Optional<Rejection> check() {
        Verdict<ChannelConfig> read = ChannelConfig.ofBlock(
                        Input.parse(config, Block.parser(), "common.Block"), SignatureProvider.bouncyCastle())
                .then(ChannelConfig::usable);
        if (!read.isAccepted()) {
            return Optional.of(read.rejection());
        }
        Verdict<? extends Policy> policy = policy(read.value());
        return policy.isAccepted()
                ? read.value().signatures(new SignatureFile(signatures).read()).evaluate(policy.value())
                : Optional.of(policy.rejection());
    }

    private Verdict<? extends Policy> policy(ChannelConfig channel) {
        if (which.policy != null) {
            return SignaturePolicy.parse(Input.read(which.policy)).then(policy -> policy.under(FabricRules.NEWEST));
        }
        Named named = which.named;
        if (named == null) {
            throw new WrongUsage("give --policy, or --name with or without --group");
        }
        return named.group == null
                ? Verdict.accepted(channel.policy(named.name))
                : PolicyTree.of(ROOT, Input.parse(named.group, ConfigGroup.parser(), "common.ConfigGroup"))
                        .map(tree -> tree.policy(named.name));
    }

    /**
     * A set of signatures in JSON: an array of objects with {@code identity_file} (relative to the JSON file's folder),
     * {@code data} and {@code signature} (hexadecimal), or an object that has such an array as {@code signature_set}.
     */
    private static final class SignatureFile {
        private final Path file;

        SignatureFile(Path file) {
            this.file = file;
        }

        /** @throws CommandFailure if the file or one it names cannot be read */
        List<SignedData> read() {
            try {
                GoJson root = GoJson.parse(file.toString(), Input.read(file));
                GoJson set = root.kind() == GoJson.Kind.OBJECT ? root.field("signature_set") : root;
                if (set.kind() != GoJson.Kind.ARRAY) {
                    throw new CommandFailure(
                            file + " holds neither an array of signatures nor one called signature_set");
                }
                List<SignedData> signatures = new ArrayList<>();
                for (GoJson entry : set.elements()) {
                    Path identity = file.resolveSibling(text(entry.field("identity_file")));
                    signatures.add(new SignedData(
                            Input.read(identity), bytes(entry.field("data")), bytes(entry.field("signature"))));
                }
                return signatures;
            } catch (JsonException e) {
                throw new CommandFailure(String.valueOf(e.getMessage()));
            }
        }

        private static ByteString bytes(GoJson field) throws JsonException {
            try {
                return Hex.parse(text(field));
            } catch (IllegalArgumentException e) {
                throw field.error("is not hexadecimal");
            }
        }

        private static String text(GoJson field) throws JsonException {
            if (field.kind() == GoJson.Kind.NULL) {
                throw field.error("is missing");
            }
            return field.string();
        }
    }
}
