package dev.grapevine.services.discovery;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.config.OrdererSection;
import dev.grapevine.crypto.msp.IdemixMsp;
import dev.grapevine.crypto.wire.GoProtobuf;
import dev.grapevine.proto.Endpoint;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.discovery.ConfigResult;
import org.hyperledger.fabric.protos.discovery.Endpoints;
import org.hyperledger.fabric.protos.msp.FabricMSPConfig;
import org.hyperledger.fabric.protos.msp.MSPConfig;

/** A channel's configuration as service discovery answers it: the MSPs by their ids, and where the orderers are. */
final class DiscoveryConfiguration {
    private static final String MSP = "MSP";

    private DiscoveryConfiguration() {}

    static ConfigResult of(ChannelConfig config) {
        ConfigResult.Builder result = ConfigResult.newBuilder();
        ConfigGroup channel = config.message().getChannelGroup();
        for (String section : List.of("Application", "Orderer")) {
            for (ConfigGroup organisation : channel.getGroupsOrDefault(section, ConfigGroup.getDefaultInstance())
                    .getGroupsMap()
                    .values()) {
                msp(organisation).ifPresent(msp -> result.putMsps(msp.getName(), msp));
            }
        }
        config.orderer().ifPresent(orderer -> addOrderers(orderer, config.ordererAddresses(), result));
        return result.build();
    }

    /** Returns nothing for an Idemix MSP, which discovery does not report. */
    private static Optional<FabricMSPConfig> msp(ConfigGroup organisation) {
        try {
            ByteString value = organisation.getValuesOrThrow(MSP).getValue();
            MSPConfig msp = GoProtobuf.parse(MSPConfig.getDefaultInstance(), value);
            return msp.getType() == IdemixMsp.TYPE
                    ? Optional.empty()
                    : Optional.of(GoProtobuf.parse(FabricMSPConfig.getDefaultInstance(), msp.getConfig()));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("this configuration was accepted, so its MSPs parse", e);
        }
    }

    /** The channel's own addresses count for all organisations, if no organisation names endpoints. */
    private static void addOrderers(OrdererSection orderer, List<String> global, ConfigResult.Builder result) {
        boolean areGlobal = orderer.organisations().values().stream()
                .allMatch(organisation -> organisation.endpoints().isEmpty());
        for (OrdererSection.Organisation organisation : orderer.organisations().values()) {
            List<String> addresses = areGlobal ? global : organisation.endpoints();
            Endpoints.Builder endpoints = Endpoints.newBuilder();
            addresses.stream()
                    .flatMap(address -> Endpoint.parse(address).accepted().stream())
                    .forEach(address -> endpoints
                            .addEndpointBuilder()
                            .setHost(address.host())
                            .setPort(address.port()));
            result.putOrderers(organisation.msp().id().name(), endpoints.build());
        }
    }
}
