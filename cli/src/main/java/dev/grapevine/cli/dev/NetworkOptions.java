package dev.grapevine.cli.dev;

import com.google.protobuf.ByteString;
import dev.grapevine.base.json.GoJson;
import dev.grapevine.base.json.JsonException;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.devnet.DevContract;
import dev.grapevine.devnet.DevNetworkBuilder;
import dev.grapevine.devnet.DevOrganisation;
import dev.grapevine.ledger.state.StateDatabase;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options that describe the members and the contract of a development network. They add to those of a file. */
final class NetworkOptions {
    private static final Pattern USER = Pattern.compile("([^:]+)@([^@:]+)(?::(.+))?");

    @Parameters(
            arity = "0..1",
            paramLabel = "CONTRACT",
            description = "The directory of a Go, Node.js or Java contract.")
    private @Nullable Path contract;

    @Option(
            names = {"-n", "--chaincode", "--name"},
            paramLabel = "NAME",
            description = "The contract's name; by default that of its directory.")
    private @Nullable String name;

    @Option(
            names = "--policy",
            paramLabel = "POLICY",
            description = "The contract's endorsement policy; by default a majority of the organisations.")
    private @Nullable String policy;

    @Option(
            names = "--collections",
            paramLabel = "FILE",
            description =
                    "The contract's private data collections; by default its collections_config.json, if that exists.")
    private @Nullable Path collections;

    @Option(
            names = "--debug",
            description = "Turn off timeouts, and wait for you to start the first peer's contract in a debugger.")
    private boolean debug;

    @Option(names = "--init-required", description = "Demand a call of the contract's Init before any other call.")
    private boolean initRequired;

    @Option(
            names = "--first-call",
            paramLabel = "CALL",
            description =
                    "Call the contract once after its first deployment: a function, or a JSON array of a function and its arguments. With --init-required, this is the call of Init.")
    private @Nullable String firstCall;

    @Option(
            names = "--side-effects",
            description = "Skip the second simulation, which checks determinism, because the contract acts outside the"
                    + " ledger. Without CONTRACT, this applies to all contracts of --config.")
    private boolean sideEffects;

    @Option(names = "--orgs", paramLabel = "NAME", split = ",", description = "The organisations (Org1,Org2).")
    private List<String> organisations = new ArrayList<>();

    @Option(
            names = "--define-org",
            paramLabel = "NAME[:KEY=VALUE,...]",
            description =
                    "An organisation with its own mspId, domain or number of peers, as in Bank:mspId=bank,domain=bank.test,peers=2. Like --orgs, it replaces Org1 and Org2. Repeatable.")
    private List<String> describedOrganisations = new ArrayList<>();

    @Option(names = "--orderer-domain", paramLabel = "DOMAIN", description = "The orderer's domain (example.com).")
    private @Nullable String ordererDomain;

    @Option(
            names = {"-c", "--channel"},
            paramLabel = "NAME",
            description = "A further channel of all organisations, or of some as in trade=Org1,Org3. Repeatable.")
    private List<String> channels = new ArrayList<>();

    @Option(
            names = "--user",
            paramLabel = "NAME@ORG[:KEY=VALUE,...]",
            description = "A further client, with the attributes of its certificate. Repeatable.")
    private List<String> users = new ArrayList<>();

    @Option(
            names = "--enroll",
            paramLabel = "NAME@ORG[:KEY=VALUE,...]",
            description =
                    "Like --user, but registered at the CA, and with Fabric CA's certificate subject. Repeatable.")
    private List<String> enrolled = new ArrayList<>();

    @Option(
            names = "--registrar",
            paramLabel = "NAME@ORG:SECRET",
            description = "A further registrar of an organisation's CA, or another secret for admin. Repeatable.")
    private List<String> registrars = new ArrayList<>();

    @Option(
            names = "--state-database",
            paramLabel = "leveldb|couchdb",
            description = "The state database that the peers emulate (couchdb, which allows rich queries).")
    private @Nullable StateDatabase database;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description =
                    "A YAML file with organisations, channels, users and any number of contracts, or a Fablo configuration. Without a contract and organisations, a fablo-config.json or .yaml in this directory is the default.")
    private @Nullable Path file;

    /** @throws IllegalArgumentException if an option or the file has a mistake */
    void applyTo(DevNetworkBuilder builder) {
        boolean isUndescribed = contract == null && organisations.isEmpty() && describedOrganisations.isEmpty();
        Optional<Path> described =
                Optional.ofNullable(file).or(() -> FabloFile.find().filter(any -> isUndescribed));
        described.ifPresent(path -> new NetworkFile(path, sideEffects && contract == null).applyTo(builder));
        List<DevOrganisation> members = Stream.concat(
                        organisations.stream().map(DevOrganisation::named),
                        describedOrganisations.stream().map(NetworkOptions::organisation))
                .toList();
        if (!members.isEmpty()) {
            builder.organisations(members);
        }
        if (ordererDomain != null) {
            builder.ordererDomain(ordererDomain);
        }
        for (String channel : channels) {
            String[] parts = channel.split("=", 2);
            builder.channel(parts[0], parts.length == 1 ? new String[0] : parts[1].split(",", -1));
        }
        users.forEach(user -> addUser(builder::user, "--user", user));
        enrolled.forEach(user -> addUser(builder::enroll, "--enroll", user));
        registrars.forEach(registrar -> addRegistrar(builder, registrar));
        if (database != null) {
            builder.stateDatabase(database);
        }
        if (contract != null) {
            builder.contract(contractIn(contract));
        } else if (name != null
                || policy != null
                || collections != null
                || debug
                || initRequired
                || (sideEffects && described.isEmpty())
                || firstCall != null) {
            throw new WrongUsage(
                    "the contract's directory is missing; --chaincode, --policy, --collections, --debug, --side-effects, --init-required and --first-call need it");
        }
    }

    private static void addUser(NetworkFile.Users users, String option, String text) {
        Matcher user = USER.matcher(text);
        WrongUsage wrong = new WrongUsage("'" + text + "' is not a valid " + option
                + "; write it like alice@Org1 or alice@Org1:role=auditor,level=2");
        if (!user.matches()) {
            throw wrong;
        }
        users.add(user.group(1), user.group(2), pairs(user.group(3), wrong));
    }

    private static void addRegistrar(DevNetworkBuilder builder, String text) {
        Matcher registrar = USER.matcher(text);
        if (!registrar.matches() || registrar.group(3) == null) {
            throw new WrongUsage("'" + text + "' is not a valid --registrar; write it like boss@Org1:bosspw");
        }
        builder.registrar(registrar.group(1), registrar.group(2), registrar.group(3));
    }

    private static DevOrganisation organisation(String text) {
        WrongUsage wrong = new WrongUsage(
                "'" + text + "' is not a valid --define-org; write it like Bank:mspId=bank,domain=bank.test,peers=2");
        String[] parts = text.split(":", 2);
        Map<String, String> settings = pairs(parts.length == 1 ? null : parts[1], wrong);
        if (!NetworkFile.ORGANISATION_KEYS.containsAll(settings.keySet())) {
            throw wrong;
        }
        return NetworkFile.organisation(parts[0], settings);
    }

    /** Reads {@code KEY=VALUE,...}, in which no key may be repeated. */
    private static Map<String, String> pairs(@Nullable String text, WrongUsage wrong) {
        Map<String, String> pairs = new HashMap<>();
        for (String pair : text == null ? new String[0] : text.split(",", -1)) {
            String[] parts = pair.split("=", 2);
            if (parts.length < 2 || parts[0].isBlank() || pairs.put(parts[0].strip(), parts[1]) != null) {
                throw wrong;
            }
        }
        return pairs;
    }

    private DevContract contractIn(Path directory) {
        String ofDirectory = String.valueOf(
                        directory.toAbsolutePath().normalize().getFileName())
                .replaceAll("[^A-Za-z0-9_]+", "-");
        DevContract described = DevContract.ofDirectory(name == null ? ofDirectory : name, directory);
        if (policy != null) {
            described = described.withPolicy(policy);
        }
        if (collections != null) {
            described = described.withCollections(collections);
        }
        if (initRequired) {
            described = described.withInitRequired();
        }
        if (sideEffects) {
            described = described.withSideEffects();
        }
        if (firstCall != null) {
            described = NetworkFile.withFirstCall(described, words(firstCall));
        }
        return debug ? described.withDebugger() : described;
    }

    private static List<String> words(String call) {
        if (!call.stripLeading().startsWith("[")) {
            return List.of(call);
        }
        WrongUsage wrong = new WrongUsage(
                "'" + call + "' is not a valid --first-call; write it like InitLedger or [\"Init\",\"a\",\"100\"]");
        List<String> words = new ArrayList<>();
        try {
            for (GoJson word :
                    GoJson.parse("--first-call", ByteString.copyFromUtf8(call)).elements()) {
                words.add(word.string());
            }
        } catch (JsonException malformed) {
            throw wrong;
        }
        if (words.isEmpty()) {
            throw wrong;
        }
        return words;
    }
}
