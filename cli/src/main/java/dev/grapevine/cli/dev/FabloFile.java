package dev.grapevine.cli.dev;

import com.google.common.collect.Maps;
import com.google.common.collect.Multimap;
import com.google.common.collect.Multimaps;
import dev.grapevine.chaincode.deploy.PolicyText;
import dev.grapevine.cli.dev.NetworkFile.Item;
import dev.grapevine.devnet.DevContract;
import dev.grapevine.devnet.DevNetworkBuilder;
import dev.grapevine.devnet.DevOrganisation;
import dev.grapevine.devnet.layout.FabloProject;
import dev.grapevine.ledger.state.StateDatabase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.peer.StaticCollectionConfig;

/** Translates a configuration of Fablo 1 or 2. Fablo's schema allows unknown keys, so they are listed with the other ignored settings. */
final class FabloFile {
    private static final List<String> USUAL_NAMES = List.of("fablo-config.json", "fablo-config.yaml");
    private static final String[] CHAINCODE_KEYS = {
        "name", "lang", "channel", "directory", "chaincodeMountPath", "endorsement", "initRequired", "privateData"
    };

    private static final Path COMPOSE =
            FabloProject.TARGET.resolve("fabric-docker").toAbsolutePath();

    private record Member(String mspId, int peers, int anchorPeers) {}

    private final NetworkFile source;
    private final Item root;
    private final Set<String> ignored = new LinkedHashSet<>();
    private final List<String> images = new ArrayList<>();
    private final Map<String, Member> members = new LinkedHashMap<>();
    private final Map<String, List<String>> channels = new LinkedHashMap<>();

    FabloFile(NetworkFile source, Item root) {
        this.source = source;
        this.root = root;
    }

    /** Returns the configuration in the working directory. */
    static Optional<Path> find() {
        return USUAL_NAMES.stream().map(Path::of).filter(Files::exists).findFirst();
    }

    static boolean recognises(Path file, Item root) {
        return USUAL_NAMES.stream().anyMatch(file::endsWith) || root.members().containsKey("orgs");
    }

    void applyTo(DevNetworkBuilder builder) {
        if (root.get("networkSettings").value() != null) {
            throw root.get("networkSettings").error("is from before Fablo 1.0, whose files the network cannot read");
        }
        use(root, "", "$schema", "global", "orgs", "channels", "chaincodes");
        boolean tls = use(root.get("global"), "global.", "tls").get("tls").flag();
        List<Item> all = required(root.get("orgs"));
        addOrganisations(builder, all);
        required(root.get("channels")).forEach(channel -> addChannel(builder, channel));
        Multimap<String, Item> chaincodes = Multimaps.index(
                root.get("chaincodes").elements(), each -> each.get("name").text());
        chaincodes.asMap().forEach((name, entries) -> addChaincode(builder, name, List.copyOf(entries)));

        Item ordering = all.stream()
                .filter(each -> !each.get("orderers").elements().isEmpty())
                .findFirst()
                .orElseThrow(() -> root.get("orgs").error("has no organisation with orderers"));
        Item group = ordering.get("orderers").elements().get(0);
        ignored.add("orgs.orderers, except for the first orderer's name and port");
        String host = group.get("prefix").textOr("orderer") + "0."
                + group.get("groupName").text();
        List<String> names = all.stream().map(FabloFile::nameOf).toList();
        builder.ordererDomain(ordering.get("organization").get("domain").text())
                .fablo(new FabloProject(
                        source.file(), names, nameOf(ordering), host, tls, List.copyOf(ignored), List.copyOf(images)));
    }

    private static String nameOf(Item organisation) {
        return organisation.get("organization").get("name").text();
    }

    private void addOrganisations(DevNetworkBuilder builder, List<Item> all) {
        List<DevOrganisation> organisations = new ArrayList<>();
        Set<StateDatabase> databases = new HashSet<>();
        for (Item each : all) {
            use(each, "orgs.", "organization", "peer", "orderers");
            Item identity = use(each.get("organization"), "orgs.organization.", "name", "mspName", "domain");
            Item peer = use(each.get("peer"), "orgs.peer.", "instances", "anchorPeerInstances", "db");
            String name = nameOf(each);
            if (peer.value() == null) {
                ignored.add("the CA and MSP of " + name + ", which has no peers");
                continue;
            }
            int peers = count(peer.get("instances"));
            Item anchors = peer.get("anchorPeerInstances");
            String mspId = identity.get("mspName").textOr(name + "MSP");
            members.put(name, new Member(mspId, peers, anchors.value() == null ? peers : count(anchors)));
            organisations.add(DevOrganisation.named(name)
                    .withMspId(mspId)
                    .withDomain(identity.get("domain").text())
                    .withPeers(peers));
            databases.add(
                    peer.get("db").value() == null ? StateDatabase.LEVELDB : NetworkFile.database(peer.get("db")));
        }
        if (databases.size() > 1) {
            ignored.add("LevelDb, because other peers have CouchDb");
        }
        builder.organisations(organisations)
                .stateDatabase(
                        databases.contains(StateDatabase.COUCHDB) ? StateDatabase.COUCHDB : StateDatabase.LEVELDB);
    }

    private void addChannel(DevNetworkBuilder builder, Item channel) {
        String name = use(channel, "channels.", "name", "orgs").get("name").text();
        List<String> joined = new ArrayList<>();
        for (Item each : required(channel.get("orgs"))) {
            Member member = known(use(each, "channels.orgs.", "name", "peers").get("name"), members);
            joined.add(each.get("name").text());
            if (each.get("peers").texts().length < member.peers()) {
                ignored.add("the choice of peers for " + name + ", which all peers of its organisations join");
            }
        }
        if (channels.put(name, joined) != null) {
            throw channel.error("repeats the channel " + name);
        }
        builder.channel(name, joined.toArray(String[]::new));
    }

    /** Fablo repeats a chaincode for each of its channels. */
    private void addChaincode(DevNetworkBuilder builder, String name, List<Item> entries) {
        Item first = entries.get(0);
        List<String> deployedIn = new ArrayList<>();
        for (Item entry : entries) {
            known(use(entry, "chaincodes.", CHAINCODE_KEYS).get("channel"), channels);
            deployedIn.add(entry.get("channel").text());
            for (String key : CHAINCODE_KEYS) {
                Item setting = entry.get(key);
                if (!key.equals("channel")
                        && !Objects.equals(setting.value(), first.get(key).value())) {
                    throw setting.error("differs from that of " + name + " in another channel; give one another name");
                }
            }
        }
        if (first.get("directory").value() != null
                || first.get("chaincodeMountPath").value() != null) {
            builder.contract(contract(first, deployedIn).withChannels(deployedIn.toArray(String[]::new)));
        } else if (first.get("image").value() != null) {
            images.add(name);
        } else {
            throw first.error("has no directory");
        }
    }

    /** Fablo appends a directory to that of the file, even after a slash, and gives a mount path to Docker Compose. */
    private static String sources(Item chaincode) {
        String mount = chaincode.get("chaincodeMountPath").textOr("");
        return chaincode.get("directory").value() != null || mount.startsWith("$")
                ? "./" + chaincode.get("directory").textOr(mount.replaceFirst("^\\$\\{?CHAINCODES_BASE_DIR}?", ""))
                : COMPOSE.resolve(mount).normalize().toString();
    }

    private DevContract contract(Item chaincode, List<String> deployedIn) {
        boolean isFabric3 = root.get("global").get("fabricVersion").textOr("").startsWith("3");
        CollectionConfigPackage.Builder collections = CollectionConfigPackage.newBuilder();
        for (Item each : chaincode.get("privateData").elements()) {
            collections
                    .addConfigBuilder()
                    .setStaticCollectionConfig(collection(each, known(chaincode.get("channel"), channels)));
        }
        DevContract contract = source.contractIn(chaincode.get("name").text(), sources(chaincode))
                .withFixedCollections(collections.build());
        String policy = chaincode.get("endorsement").textOr("");
        if (policy.isEmpty() && isFabric3 && deployedIn.size() == 1) {
            policy = policy("AND", known(chaincode.get("channel"), channels));
        } else if (policy.isEmpty() && isFabric3) {
            ignored.add("the default policy of all organisations, for a chaincode in several channels");
        }
        contract = policy.isEmpty() ? contract : contract.withPolicy(policy);
        Item initRequired = chaincode.get("initRequired");
        if (initRequired.value() == null || !initRequired.flag()) {
            return contract;
        } else if (isFabric3) {
            ignored.add("chaincodes.initRequired, as Fablo does for Fabric 3");
            return contract;
        }
        return contract.withInitRequired();
    }

    /** Fablo derives the numbers of peers from the anchor peers of the whole channel. */
    private StaticCollectionConfig.Builder collection(Item item, List<String> channel) {
        Map<String, Member> joined = Maps.filterKeys(members, channel::contains);
        IntSummaryStatistics anchors =
                joined.values().stream().mapToInt(Member::anchorPeers).summaryStatistics();
        use(item, "chaincodes.privateData.", "name", "orgNames");
        required(item.get("orgNames")).forEach(name -> known(name, joined));
        String policy = policy("OR", List.of(item.get("orgNames").texts()));
        StaticCollectionConfig.Builder collection = StaticCollectionConfig.newBuilder()
                .setName(item.get("name").text())
                .setRequiredPeerCount(anchors.getMin())
                .setMaximumPeerCount((int) anchors.getSum())
                .setMemberOnlyRead(true)
                .setMemberOnlyWrite(true);
        collection
                .getMemberOrgsPolicyBuilder()
                .setSignaturePolicy(PolicyText.endorsement(policy).getSignaturePolicy());
        return collection;
    }

    private String policy(String operator, List<String> organisations) {
        return organisations.stream()
                .map(name -> "'" + Objects.requireNonNull(members.get(name)).mspId() + ".member'")
                .collect(Collectors.joining(",", operator + "(", ")"));
    }

    /** Returns a mapping, and notes its other settings as ignored unless they are switched off. */
    private Item use(Item mapping, String path, String... used) {
        Maps.filterKeys(mapping.members(), key -> !List.of(used).contains(key)).forEach((key, item) -> {
            if (item.value() instanceof Map<?, ?>) {
                use(item, path + key + ".");
            } else if (item.value() != null && !List.of("", "false").contains(item.value())) {
                ignored.add(path + key);
            }
        });
        return mapping;
    }

    private static List<Item> required(Item list) {
        if (list.elements().isEmpty()) {
            throw list.error("is missing or empty");
        }
        return list.elements();
    }

    private static <T> T known(Item name, Map<String, T> choices) {
        T found = choices.get(name.text());
        if (found == null) {
            throw name.error("is '" + name.text() + "', but must be one of " + String.join(", ", choices.keySet()));
        }
        return found;
    }

    private static int count(Item item) {
        if (!item.text().matches("[1-9]")) {
            throw item.error("must be a number from 1 to 9");
        }
        return Integer.parseInt(item.text());
    }
}
