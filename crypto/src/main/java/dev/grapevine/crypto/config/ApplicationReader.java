package dev.grapevine.crypto.config;

import static dev.grapevine.proto.RefusedException.require;

import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.RefusedException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    private static final int IDEMIX = 1;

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
        SortedMap<String, ApplicationSection.Organisation> organisations = new TreeMap<>();
        for (Map.Entry<String, ConfigGroup> entry : group.getGroupsMap().entrySet()) {
            organisation(entry.getKey(), entry.getValue(), msps)
                    .ifPresent(organisation -> organisations.put(entry.getKey(), organisation));
        }
        return new ApplicationSection(
                Collections.unmodifiableSortedMap(organisations),
                organisations.size() < group.getGroupsCount(),
                Collections.unmodifiableMap(acls),
                capabilities);
    }

    /** An organisation; empty if its MSP is of the kind Idemix. */
    private static Optional<ApplicationSection.Organisation> organisation(String name, ConfigGroup group, Msps msps)
            throws RefusedException {
        String path = PATH + "/" + name;
        require(group.getGroupsCount() == 0, "unknown-config-group", path + " is an organisation and holds groups");
        GroupValues values = new GroupValues(path, group, List.of("MSP", "AnchorPeers"));
        List<Endpoint> anchors = values.read("AnchorPeers", AnchorPeers.parser()).getAnchorPeersList().stream()
                .map(anchor -> new Endpoint(anchor.getHost(), anchor.getPort()))
                .toList();
        MSPConfig msp = values.read("MSP", MSPConfig.parser());
        if (msp.getType() == IDEMIX) {
            msps.addIdemix(name, path, msp);
            return Optional.empty();
        }
        return Optional.of(new ApplicationSection.Organisation(name, msps.setUp(path, msp), anchors));
    }
}
