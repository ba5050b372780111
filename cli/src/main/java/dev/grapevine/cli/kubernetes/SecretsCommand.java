package dev.grapevine.cli.kubernetes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.comm.grpc.ClientChannels;
import dev.grapevine.comm.grpc.tls.TlsTrust;
import dev.grapevine.crypto.TransactionHeader;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.MspVersion;
import dev.grapevine.crypto.msp.X509SigningIdentity;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Rejection;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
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
            "It checks each identity, and that each TLS certificate names its pod and the Service. The output contains private keys."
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
            names = "--current",
            paramLabel = "FILE",
            description = "The output of 'kubectl get secrets --output json', or - for stdin. Give it for an existing"
                    + " release, to keep the CRLs and catch unsafe changes.")
    private @Nullable Path currentFile;

    @Option(
            names = "--first-pod",
            paramLabel = "N",
            description = "The ordinal of the first directory's pod (${DEFAULT-VALUE}).",
            defaultValue = "0")
    private int firstPod;

    @Option(
            names = "--namespace",
            paramLabel = "NAME",
            description = "The release's namespace; by default that of the current Secrets.")
    private @Nullable String namespace;

    @Option(
            names = "--force",
            description = "Accept a TLS certificate that lacks a host name, a CRL from an unknown CA, and an MSP"
                    + " without the current root CAs or config.yaml.")
    private boolean force;

    @Option(names = "--drop-revocations", description = "Keep only the CRLs of the given directory.")
    private boolean dropRevocations;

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
    private CurrentSecrets current = CurrentSecrets.UNKNOWN;

    @Override
    public void run() {
        requireName(release);
        members.keySet().forEach(SecretsCommand::requireName);
        if (peers.isEmpty() && organisation == null && blocks.isEmpty() && members.isEmpty()) {
            throw new WrongUsage(
                    "there is nothing to make; give the peers' directories, --organisation-dir or --genesis");
        }
        if (firstPod < 0) {
            throw new WrongUsage("--first-pod is negative; the ordinals of pods begin at 0");
        }
        if (currentFile != null) {
            current = CurrentSecrets.read(currentFile, release);
            current.namespace().ifPresent(this::useNamespace);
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

    private void useNamespace(String ofCurrent) {
        if (namespace != null && !namespace.equals(ofCurrent)) {
            throw new CommandFailure(
                    "--current has the Secrets of the namespace " + ofCurrent + ", not of " + namespace);
        }
        namespace = ofCurrent;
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
        Msp shared = addOrganisation(owner);
        Map<PkiId, Path> seen = new HashMap<>();
        for (Path peer : peers) {
            X509SigningIdentity signer = Input.accepted(
                    X509SigningIdentity.ofDirectory(peer.resolve("msp"), shared, SignatureProvider.bouncyCastle()),
                    peer + " is not of the same organisation as " + owner + ", or is revoked");
            if (signer.identity().isKnownAsNoPeer()) {
                throw new CommandFailure(peer + " is not a peer's identity; give it with --member");
            }
            Path twin = seen.put(signer.pkiId(), peer);
            if (twin != null) {
                throw new CommandFailure(peer + " has the same identity as " + twin + "; each peer needs its own");
            }
        }
        for (int i = 0; i < all.size(); i++) {
            PodNames names = namespace == null
                    ? PodNames.inferred(release, firstPod, all.get(0).tlsCertificate())
                    : new PodNames(release, namespace);
            int ordinal = firstPod + i;
            requireHosts(
                    all.get(i),
                    names.of(ordinal),
                    "pod " + ordinal + " needs; check the order of the directories and --first-pod");
            addIdentity(String.valueOf(ordinal), all.get(i));
        }
    }

    /** The MSP has the CRLs too, because {@code --create} may write no other Secret for them. */
    private Msp addOrganisation(Path owner) {
        Path directory = owner.resolve("msp");
        Msp given = Input.accepted(
                Msp.ofDirectory(directory, new MspId("any"), MspVersion.V3_0, SignatureProvider.bouncyCastle()),
                "the MSP directory " + directory + " cannot be used");
        Msp kept = Input.accepted(
                given.alsoRevoking(dropRevocations ? List.of() : current.crls()),
                "the MSP directory " + directory + " cannot be used with the current CRLs");
        Map<String, ByteString> files = new MemberDirectory(owner).msp();
        List<String> changed = current.changedBy(files);
        if (organisation == null && !changed.isEmpty()) {
            throw new CommandFailure(directory + " has other " + String.join(" and ", changed) + " than the Secret "
                    + release + "-msp; give the directory with the right ones as --organisation-dir");
        }
        requireSafeChange(directory, files, given, kept);
        ByteString crls = ByteString.copyFrom(kept.revocationLists().stream()
                .map(der -> Pem.encode("X509 CRL", der))
                .toList());
        Map<String, ByteString> revocations = crls.isEmpty() ? Map.of() : Map.of(MemberDirectory.CRLS, crls);
        files.putAll(revocations);
        add("Secret", "msp", "data", files);
        addRevocations(revocations);
        if (currentFile == null && !create) {
            spec.commandLine()
                    .getErr()
                    .println(
                            "If the release exists already, give --current, so that it loses no revocation, host name, CA or config.yaml."
                                    + (crls.isEmpty()
                                            ? ""
                                            : " Without it, the CRLs in " + directory
                                                    + " replace those of the last run of this command."));
        }
        return kept;
    }

    /**
     * The CRLs get two Secrets of their own, which a directory without CRLs never replaces. Without {@code --current} the CRLs may be outdated,
     * so an installation and a revocation each replace only one of the two. More cannot be kept: a pod mounts Secrets by fixed names, and an
     * applied Secret replaces the one of its name.
     */
    private void addRevocations(Map<String, ByteString> revocations) {
        if (revocations.isEmpty() && current.crls().isEmpty() && !dropRevocations) {
            return;
        }
        boolean isComplete = currentFile != null || dropRevocations;
        if (isComplete || organisation != null) {
            add("Secret", "crls", "data", revocations);
        }
        // A repeated --create fails unless it names the same objects as an earlier version did.
        if (!create && (isComplete || organisation == null)) {
            add("Secret", "crls-copy", "data", revocations);
        }
    }

    /** No option allows an MSP under which a pod cannot start. */
    private void requireSafeChange(Path directory, Map<String, ByteString> files, Msp given, Msp kept) {
        if (!force && current.isForeign(files, kept)) {
            throw new CommandFailure(
                    directory + " is of another organisation: it has none of the root CAs in the Secret " + release
                            + "-msp. To replace them, give --force");
        }
        if (!force && current.losesRolesWith(files)) {
            throw new CommandFailure(directory
                    + " lacks config.yaml, by which the peers know the members' roles; add it, or give --force");
        }
        Optional<String> ignored = given.ignoredCrl();
        if (!force && ignored.isPresent()) {
            throw new CommandFailure(directory + " has " + ignored.get());
        }
        for (int pod : current.pods()) {
            Optional<Rejection> refusal = current.refusalOf(pod, kept);
            if (refusal.isPresent() && (pod < firstPod || pod - firstPod >= peers.size())) {
                throw new CommandFailure("pod " + pod + " could not start with " + directory + ": "
                        + refusal.get().detail() + ". Correct the directory, give that peer a new identity, or delete"
                        + " the Secret " + release + "-" + pod + "-enrollment if the peer is gone");
            }
        }
    }

    private void requireHosts(MemberDirectory member, List<String> hosts, String reason) {
        X509Certificate certificate = member.tlsCertificate();
        List<String> missing = hosts.stream()
                .filter(host -> !ClientChannels.isFor(host, certificate))
                .toList();
        if (!missing.isEmpty() && !force) {
            throw new CommandFailure(
                    "the TLS certificate in " + member.directory() + " does not name " + String.join(" and ", missing)
                            + ", which " + reason + ", or give --force. It names " + TlsTrust.hostsOf(certificate));
        }
    }

    private void addIdentity(String name, MemberDirectory member) {
        requireHosts(member, current.hostsOf(name), "the current certificate has; issue it again");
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
        ObjectNode metadata = object.putObject("metadata").put("name", release + "-" + suffix);
        if (namespace != null) {
            metadata.put("namespace", namespace);
        }
        // Argo CD would prune an object that has the label app.kubernetes.io/instance and is not in the chart.
        metadata.putObject("labels").put("app.kubernetes.io/name", "grapevine").put("grapevine/release", release);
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
