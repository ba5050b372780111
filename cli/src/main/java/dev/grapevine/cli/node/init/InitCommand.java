package dev.grapevine.cli.node.init;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.DeliveryKeys;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.Output;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.crypto.config.ApplicationSection;
import dev.grapevine.crypto.msp.X509SigningIdentity;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.node.doctor.Finding;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.MspId;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes the folder of a peer for an existing network. */
@Command(
        name = "init",
        description = {
            "Create a peer's directory for an existing network, from its organisation's certificates"
                    + " and the address of one peer or orderer.",
            "The command queries the network for the MSP ID, channels, genesis blocks, peers and"
                    + " orderers. It writes a core.yaml, and prints the commands that start the peer and join"
                    + " the channels.",
            "If anything is missing or wrong, it reports that and writes nothing."
        },
        mixinStandardHelpOptions = true)
public final class InitCommand implements Callable<Integer> {
    /** Variables of an administrator's shell, which a peer would take for its own. */
    private static final List<String> OF_A_CALLER = List.of("CORE_PEER_MSPCONFIGPATH", "CORE_PEER_ADDRESS");

    @Parameters(paramLabel = "DIR", description = "The directory to create. Its name becomes the peer's name.")
    private Path folder = Path.of("");

    @Option(
            names = "--from",
            required = true,
            paramLabel = "DIR",
            description = "Either a peer's directory with msp and tls, which are copied, or an organisation's"
                    + " directory with ca and tlsca, whose keys issue new certificates.")
    private Path from = Path.of("");

    @Option(
            names = "--network",
            required = true,
            paramLabel = "HOST:PORT",
            description = "Any peer or orderer of the network.")
    private String network = "";

    @Option(
            names = {"-c", "--channel"},
            paramLabel = "NAME",
            description = "A channel to join. Repeatable. By default all channels of the --network node, which"
                    + " must then be a peer of the same organisation.")
    private List<String> channelNames = new ArrayList<>();

    @Option(
            names = "--address",
            paramLabel = "HOST:PORT",
            description = "The new peer's advertised address; by default this machine and the first free port from"
                    + " 7051.")
    private @Nullable String address;

    @Option(
            names = "--msp-id",
            paramLabel = "ID",
            description = "The organisation's MSP ID; by default the one that its peer reports, or else Org1MSP"
                    + " for a directory org1.example.com.")
    private @Nullable String mspId;

    @Option(
            names = "--tls-ca",
            paramLabel = "FILE",
            description = "The TLS CA of the --network node. Not needed if it is the organisation's own, or lies"
                    + " beside it in cryptogen's layout.")
    private @Nullable Path tlsAuthority;

    @Option(
            names = "--zone",
            paramLabel = "NAME",
            description = "The name of the peer's site. The peers of a zone elect one that pulls blocks for them.")
    private String zone = "";

    @Mixin
    private Output output = new Output();

    @Override
    public Integer call() {
        if (Files.isRegularFile(folder) || Listing.entries(folder).findAny().isPresent()) {
            throw new CommandFailure(folder + " already exists; name a new or empty directory");
        }
        CertificateFolder certificates = new CertificateFolder(from);
        NewPeer peer;
        try {
            peer = output.during(() -> "asking " + network + " and the nodes that it names", () -> plan(certificates));
        } catch (IllegalArgumentException | UncheckedIOException e) {
            throw new CommandFailure("cannot create a peer from " + from, e);
        }
        if (peer.findings().stream().anyMatch(Finding::isWrong)) {
            throw new CommandFailure("the peer would not work, so nothing was written:\n" + text(peer.findings()));
        }
        peer.files().writeTo(folder);
        report(peer, peer.commands(folder, certificates.administrator()));
        return 0;
    }

    private NewPeer plan(CertificateFolder certificates) {
        Endpoint node = endpoint(network, "--network");
        Optional<Endpoint> given = Optional.ofNullable(address).map(text -> endpoint(text, "--address"));
        String host = given.map(Endpoint::host).orElseGet(() -> Addresses.hostTowards(node));
        String name = String.valueOf(folder.toAbsolutePath().normalize().getFileName());
        PeerFolder files = certificates.credentials(name, host);
        X509Certificate tls = tlsCertificate(files);
        try (Caller caller = new Caller(files)) {
            MspId assumed = mspId == null ? certificates.customaryMspId() : new MspId(mspId);
            EntryNode entry =
                    EntryNode.of(caller.probe(network, caller.identity(assumed)), trusted(certificates, files));
            SigningIdentity own = identity(caller, entry, assumed);
            List<EntryNode.Channel> channels = entry.channels(caller, own, channelNames);
            List<String> bootstrap = bootstrap(caller, own, entry, channels);
            OrdererAccess orderers = OrdererAccess.find(caller, own, channels, node.host());
            Set<Integer> planned = PlannedPorts.around(folder);
            Addresses addresses = given.map(at -> Addresses.given(at, tls, planned))
                    .orElseGet(() -> Addresses.chosen(host, tls, planned));

            addFilesOfNetwork(files, own.mspId(), channels, orderers);
            String coreYaml = new CoreYamlText(name, own.mspId(), addresses, bootstrap, orderers, zone).text();
            files.put(PeerFolder.CORE_YAML, ByteString.copyFromUtf8(coreYaml));
            List<Finding> findings = new ArrayList<>(caller.examine(files));
            findings.addAll(orderers.findings(!bootstrap.isEmpty()));
            findings.addAll(orderers.former().findings());
            if (!bootstrap.isEmpty()) {
                findings.add(Finding.note(
                        "the peer pushes no blocks to Go peers, which pull their own or elect a leader",
                        DeliveryKeys.BLOCK_GOSSIP_ENABLED.name(),
                        "If the Go peers of " + own.mspId() + " are all static followers, set "
                                + DeliveryKeys.BLOCK_GOSSIP_ENABLED + " to true."));
            }
            List<String> names = channels.stream().map(EntryNode.Channel::name).toList();
            return new NewPeer(files, own.mspId(), addresses, names, orderers.needsMutualTls(), findings);
        }
    }

    private X509Certificate tlsCertificate(PeerFolder files) {
        List<X509Certificate> chain =
                new PemText("the peer's TLS certificate", files.get(PeerFolder.TLS_CERTIFICATE)).certificates();
        EntryNode.requireTrusted(
                "the TLS certificate in " + from,
                chain,
                files.get(PeerFolder.TLS_ROOTS),
                "add that CA to tls/ca.crt or tls/tlscacerts there");
        return chain.get(0);
    }

    private static Endpoint endpoint(String text, String option) {
        return Endpoint.parse(text)
                .accepted()
                .orElseThrow(
                        () -> new WrongUsage(option + " is '" + text + "'; it must be like peer0.example.com:7051"));
    }

    private ByteString trusted(CertificateFolder certificates, PeerFolder files) {
        Stream<Path> others = Stream.concat(Stream.ofNullable(tlsAuthority), certificates.neighbouringTlsAuthorities());
        return Listing.joined(Stream.of(files.get(PeerFolder.TLS_ROOTS), Listing.pem(others)));
    }

    /** Certificates do not name their MSP ID, but a peer of the same authority tells it. */
    private SigningIdentity identity(Caller caller, EntryNode entry, MspId assumed) {
        Optional<MspId> told = entry.peer().filter(caller::isOfOwnOrganisation).map(peer -> new MspId(peer.getMspid()));
        if (mspId != null && told.isPresent() && !told.get().equals(assumed)) {
            throw new CommandFailure("--msp-id is " + mspId + ", but " + network
                    + " has a certificate from the same CA and the MSP ID " + told.get());
        }
        X509SigningIdentity own = caller.identity(told.orElse(assumed));
        if (own.identity().isKnownAsNoPeer()) {
            throw new CommandFailure(
                    "the certificate in " + from + " is not a peer's; enroll an identity of type peer");
        }
        if (entry.peer()
                .filter(peer -> peer.toByteString().equals(own.serialized()))
                .isPresent()) {
            throw new CommandFailure(network + " runs with the certificate in " + from
                    + ", and two peers cannot share one. Give the organisation's directory or another peer's"
                    + " in --from. To replace that peer, stop it and run 'grapevine node start' with its"
                    + " core.yaml and variables");
        }
        return own;
    }

    /** The named node and the organisation's anchor peers, as far as they answer from here as peers of the organisation. */
    private static List<String> bootstrap(
            Caller caller, SigningIdentity own, EntryNode entry, List<EntryNode.Channel> channels) {
        Stream<String> anchors = ownOrganisation(own.mspId(), channels)
                .flatMap(organisation -> organisation.anchorPeers().stream())
                .map(Endpoint::toString);
        Set<SerializedIdentity> found = new HashSet<>();
        return Stream.concat(Stream.of(entry.address()), anchors)
                .distinct()
                .filter(address -> caller.probe(address, own)
                        .identity()
                        .filter(caller::isOfOwnOrganisation)
                        .filter(found::add)
                        .isPresent())
                .toList();
    }

    private static Stream<ApplicationSection.Organisation> ownOrganisation(
            MspId own, List<EntryNode.Channel> channels) {
        return channels.stream().flatMap(channel -> channel.config().application().organisation(own).stream());
    }

    private static void addFilesOfNetwork(
            PeerFolder files, MspId own, List<EntryNode.Channel> channels, OrdererAccess orderers) {
        channels.forEach(channel ->
                files.put(NewPeer.blockFile(channel.name()), channel.genesis().toByteString()));
        Stream<ByteString> ofChannels =
                ownOrganisation(own, channels).flatMap(organisation -> organisation.msp().tlsAuthorityPems().stream());
        files.put(
                PeerFolder.TLS_ROOTS,
                Listing.joined(Stream.concat(Stream.of(files.get(PeerFolder.TLS_ROOTS)), ofChannels)));
        if (!orderers.overrides().isEmpty()) {
            files.put(
                    CoreYamlText.ORDERER_ROOTS,
                    Listing.joined(
                            orderers.overrides().stream().flatMap(route -> route.orderer().tlsRoots().stream())));
        }
    }

    private void report(NewPeer peer, List<String> commands) {
        ObjectNode json = Json.object()
                .put("folder", folder.toString())
                .put("msp_id", peer.organisation().name())
                .put("address", peer.addresses().announced().toString())
                .put("operations", peer.addresses().operations().toString());
        peer.channels().forEach(json.putArray("channels")::add);
        commands.forEach(json.putArray("commands")::add);
        String next = peer.channels().isEmpty()
                ? network + " is in no channel. Start the peer:"
                : "Start it, and then join it to " + String.join(" and ", peer.channels()) + " in another terminal:";
        output.print(
                json,
                text(peer.findings()) + "\n\n" + folder + " is a peer of " + peer.organisation() + " at "
                        + peer.addresses().announced() + ", with its status page at http://"
                        + peer.addresses().operations() + ".\n" + next + "\n\n  " + String.join("\n  ", commands));
        if (OF_A_CALLER.stream().anyMatch(System.getenv()::containsKey)) {
            output.remark(
                    "grapevine: this shell has CORE_PEER_… variables, which would override core.yaml; start the peer"
                            + " in another shell");
        }
    }

    private static String text(List<Finding> findings) {
        return findings.stream().map(Finding::text).collect(Collectors.joining("\n"));
    }
}
