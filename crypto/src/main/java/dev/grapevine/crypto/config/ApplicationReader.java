package dev.grapevine.crypto.config;

import static dev.grapevine.proto.RefusedException.require;

import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.RefusedException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.msp.MSPConfig;
import org.hyperledger.fabric.protos.peer.ACLs;
import org.hyperledger.fabric.protos.peer.AnchorPeers;

/** Reads the application section. */
final class ApplicationReader {
    private static final String PATH = "/Channel/Application";
    private static final String ACLS = "ACLs";

    private ApplicationReader() {}

    static ApplicationSection read(ConfigGroup group, Msps msps) throws RefusedException {
        GroupValues values = new GroupValues(PATH, group, List.of(ACLS, ConfigReader.CAPABILITIES));
        Capabilities capabilities = ConfigReader.readCapabilities(values);
        ConfigReader.refuse(capabilities.unsupportedOfApplication());
        require(
                capabilities.allowsAcls() || !values.has(ACLS),
                "acls-without-capability",
                PATH + " holds ACLs, which need application capability V1_2 or later");
        SortedMap<String, String> acls = new TreeMap<>();
        values.read(ACLS, ACLs.parser())
                .getAclsMap()
                .forEach((resource, policy) -> acls.put(resource, policy.getPolicyRef()));
        // Go falls back to the default for an ACL that names no policy.
        acls.values().removeIf(String::isEmpty);
        SortedMap<String, ApplicationSection.Organisation> organisations = new TreeMap<>();
        SortedMap<String, MspId> mspIds = new TreeMap<>();
        for (Map.Entry<String, ConfigGroup> entry : group.getGroupsMap().entrySet()) {
            String name = entry.getKey();
            String path = PATH + "/" + name;
            GroupValues own = GroupValues.ofOrganisation(path, entry.getValue(), List.of("MSP", "AnchorPeers"));
            List<Endpoint> anchors = anchors(own);
            MspId id = msps.setUp(path, own.read("MSP", MSPConfig.parser()));
            mspIds.put(name, id);
            msps.msp(id)
                    .ifPresent(msp -> organisations.put(name, new ApplicationSection.Organisation(name, msp, anchors)));
        }
        return new ApplicationSection(
                Collections.unmodifiableSortedMap(organisations),
                Collections.unmodifiableSortedMap(mspIds),
                Collections.unmodifiableMap(acls),
                capabilities);
    }

    private static List<Endpoint> anchors(GroupValues values) throws RefusedException {
        return values.read("AnchorPeers", AnchorPeers.parser()).getAnchorPeersList().stream()
                .map(anchor -> new Endpoint(anchor.getHost(), anchor.getPort()))
                .toList();
    }
}
