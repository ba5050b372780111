package dev.grapevine.cli.kubernetes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.grapevine.cli.CommandFailure;
import dev.grapevine.cli.Input;
import dev.grapevine.cli.Json;
import dev.grapevine.cli.WrongUsage;
import dev.grapevine.crypto.TransactionHeader;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.MspVersion;
import dev.grapevine.crypto.msp.X509SigningIdentity;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.hyperledger.fabric.protos.common.Block;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Makes the Secrets and the ConfigMap that the Helm chart mounts. */
@Command(
        name = "secrets",
        description = {
            "Print the Secrets of the Helm chart's peers, for 'kubectl apply'.",
            "It checks each identity first. The output contains private keys."
        },
        mixinStandardHelpOptions = true)
final class SecretsCommand implements Runnable {
    private static final Pattern NAME = Pattern.compile("[a-z]([a-z0-9-]*[a-z0-9])?");

    @Parameters(
            paramLabel = "DIR",
            arity = "0..*",
            description =
                    "The peers' directories, each with msp and tls, in the order of the pods. The first supplies the organisation's CAs and CRLs.")
    private List<Path> peers = new ArrayList<>();

    @Option(
            names = "--helm-release",
            paramLabel = "NAME",
            required = true,
            description = "The name of the Helm release.")
    private String release = "";

    @Option(
            names = "--organisation-dir",
            paramLabel = "DIR",
            description = "A directory whose msp supplies the CAs and CRLs instead. It needs no private key.")
    private @Nullable Path organisation;

    @Option(
            names = "--genesis",
            paramLabel = "BLOCK",
            description = "The genesis block of a channel that the peers join. Repeat it for all channels.")
    private List<Path> blocks = new ArrayList<>();

    @Option(
            names = "--member",
            paramLabel = "NAME=DIR",
            description = "A further identity, such as an application's, which no peer mounts. Repeatable.")
    private Map<String, Path> members = new LinkedHashMap<>();

    @Option(
            names = "--create",
            description =
                    "In a pod, create the objects in its namespace instead of printing them. Nothing is replaced.")
    private boolean create;

    @Spec
    private CommandSpec spec;

    private final List<ObjectNode> objects = new ArrayList<>();

    @Override
    public void run() {
        requireName(release);
        members.keySet().forEach(SecretsCommand::requireName);
        if (peers.isEmpty() && organisation == null && blocks.isEmpty() && members.isEmpty()) {
            throw new WrongUsage(
                    "there is nothing to make; give the peers' directories, --organisation-dir or --genesis");
        }
        try {
            Optional.ofNullable(organisation)
                    .or(() -> peers.stream().findFirst())
                    .ifPresent(this::addPeers);
            members.forEach((name, directory) -> {
                MemberDirectory member = new MemberDirectory(directory).withIdentity();
                add("Secret", name + "-msp", "data", member.msp());
                addIdentity(name, member);
            });
        } catch (IllegalArgumentException e) {
            throw new CommandFailure("an identity cannot be used", e);
        }
        addChannels();
        spec.commandLine().getOut().println(create ? created() : listed());
        spec.commandLine().getOut().flush();
    }

    private static void requireName(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new WrongUsage(
                    "'" + name
                            + "' is not a valid name; it must begin with a letter, and consist of small letters, digits and hyphens");
        }
    }

    private void addPeers(Path owner) {
        List<MemberDirectory> all = peers.stream()
                .map(MemberDirectory::new)
                .map(MemberDirectory::withIdentity)
                .toList();
        add("Secret", "msp", "data", new MemberDirectory(owner).msp());
        Msp shared = Input.accepted(
                Msp.ofDirectory(
                        owner.resolve("msp"), new MspId("any"), MspVersion.V3_0, SignatureProvider.bouncyCastle()),
                "the MSP directory " + owner.resolve("msp") + " cannot be used");
        Map<PkiId, Path> seen = new HashMap<>();
        for (int ordinal = 0; ordinal < all.size(); ordinal++) {
            Path peer = peers.get(ordinal);
            X509SigningIdentity signer = Input.accepted(
                    X509SigningIdentity.ofDirectory(peer.resolve("msp"), shared, SignatureProvider.bouncyCastle()),
                    peer + " is not of the same organisation as " + owner);
            if (signer.identity().isKnownAsNoPeer()) {
                throw new CommandFailure(peer + " is not a peer's identity; give it with --member");
            }
            Path twin = seen.put(signer.pkiId(), peer);
            if (twin != null) {
                throw new CommandFailure(peer + " has the same identity as " + twin + "; each peer needs its own");
            }
            addIdentity(String.valueOf(ordinal), all.get(ordinal));
        }
    }

    private void addIdentity(String name, MemberDirectory member) {
        add("Secret", name + "-enrollment", "data", member.enrollment()).put("type", "kubernetes.io/tls");
        add("Secret", name + "-tls", "data", member.tls()).put("type", "kubernetes.io/tls");
    }

    private void addChannels() {
        Map<String, ByteString> files = new TreeMap<>();
        for (Path file : blocks) {
            Block block = Input.block(file);
            TransactionHeader first = block.getData().getDataList().stream()
                    .findFirst()
                    .flatMap(TransactionHeader::of)
                    .filter(header ->
                            header.isChannelConfiguration() && block.getHeader().getNumber() == 0)
                    .orElseThrow(() ->
                            new CommandFailure(file + " is not a genesis block; 'grapevine channel fetch 0' gets one"));
            if (files.put(first.channel() + ".block", block.toByteString()) != null) {
                throw new CommandFailure(file + " is the second genesis block of the channel " + first.channel());
            }
        }
        if (!files.isEmpty()) {
            add("ConfigMap", "channels", "binaryData", files);
        }
    }

    private ObjectNode add(String kind, String suffix, String field, Map<String, ByteString> files) {
        ObjectNode object = Json.object().put("apiVersion", "v1").put("kind", kind);
        object.putObject("metadata")
                .put("name", release + "-" + suffix)
                .putObject("labels")
                .put("app.kubernetes.io/name", "grapevine")
                .put("app.kubernetes.io/instance", release);
        ObjectNode data = object.putObject(field);
        files.forEach((key, content) -> data.put(key, Base64.getEncoder().encodeToString(content.toByteArray())));
        objects.add(object);
        return object;
    }

    private String created() {
        return ApiServer.ofThisPod().createAll(objects)
                ? "created " + objects.size() + " objects"
                : "the objects exist already, and are kept";
    }

    private String listed() {
        ObjectNode list = Json.object().put("apiVersion", "v1").put("kind", "List");
        list.putArray("items").addAll(objects);
        return Json.pretty(list);
    }
}
