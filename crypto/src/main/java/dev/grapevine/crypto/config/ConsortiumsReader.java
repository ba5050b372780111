package dev.grapevine.crypto.config;

import dev.grapevine.proto.MspId;
import dev.grapevine.proto.RefusedException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.Policy;
import org.hyperledger.fabric.protos.msp.MSPConfig;

/** Reads the consortiums, which some old channels have beside their application section. A peer uses only their MSPs. */
final class ConsortiumsReader {
    static final String CONSORTIUMS = "Consortiums";
    private static final String CREATION_POLICY = "ChannelCreationPolicy";

    private ConsortiumsReader() {}

    /** Sets up the MSPs of the consortiums' organisations, and returns their IDs by the paths of their groups. */
    static Map<String, MspId> read(ConfigGroup root, Msps msps) throws RefusedException {
        Map<String, MspId> organisations = new TreeMap<>();
        ConfigGroup consortiums = root.getGroupsOrDefault(CONSORTIUMS, ConfigGroup.getDefaultInstance());
        for (Map.Entry<String, ConfigGroup> consortium :
                consortiums.getGroupsMap().entrySet()) {
            String parent = "/Channel/" + CONSORTIUMS + "/" + consortium.getKey();
            new GroupValues(parent, consortium.getValue(), List.of(CREATION_POLICY))
                    .read(CREATION_POLICY, Policy.parser());
            for (Map.Entry<String, ConfigGroup> member :
                    consortium.getValue().getGroupsMap().entrySet()) {
                String path = parent + "/" + member.getKey();
                MSPConfig msp = GroupValues.ofOrganisation(path, member.getValue(), List.of("MSP"))
                        .read("MSP", MSPConfig.parser());
                organisations.put(path, msps.setUp(path, msp));
            }
        }
        return organisations;
    }
}
