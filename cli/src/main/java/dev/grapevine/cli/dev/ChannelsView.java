package dev.grapevine.cli.dev;

import static dev.grapevine.cli.dev.PageQuery.await;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.console.Json;
import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.devnet.DevNetwork;
import dev.grapevine.devnet.ca.EnrolledUsers;
import dev.grapevine.devnet.contract.RunningContract;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.ledger.access.KeyValue;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.MSPRole;
import org.hyperledger.fabric.protos.peer.CollectionConfig;
import org.hyperledger.fabric.protos.peer.StaticCollectionConfig;

/** Describes the channels for the web page, with their members, users, chaincodes and collections. */
record ChannelsView(DevNetwork network) {
    private static final String DEFINITIONS = DefinitionKeys.METADATA;
    private static final String IMPLICIT = "_implicit_org_";
    private static final int CHAINCODES = 1_000;

    ObjectNode json() throws IOException {
        ObjectNode all = Json.object();
        for (ChannelId channel : network.layout().channels()) {
            ObjectNode json = all.putObject(channel.name());
            addMembers(json, channel);
            addChaincodes(json, channel);
        }
        return all;
    }

    private void addMembers(ObjectNode json, ChannelId channel) throws IOException {
        ObjectNode heights = json.putObject("heights");
        ObjectNode users = json.putObject("users");
        ObjectNode enrolled = json.putObject("enrolled");
        for (Organisation member : network.layout().members(channel)) {
            heights.put(
                    member.name(), network.ledger(channel.name(), member.name()).height());
            network.layout().users(member).forEach(users.putArray(member.name())::add);
            new EnrolledUsers(member).names().forEach(enrolled.putArray(member.name())::add);
        }
    }

    /** A chaincode's entry in {@code builds} changes when its functions may have changed. */
    private void addChaincodes(ObjectNode json, ChannelId channel) throws IOException {
        ObjectNode chaincodes = json.putObject("chaincodes");
        ObjectNode builds = json.putObject("builds");
        List<Organisation> members = network.layout().members(channel);
        ChannelLedger ledger = network.ledger(channel.name(), members.get(0).name());
        for (KeyValue definition :
                await(ledger.range(DefinitionKeys.LIFECYCLE, DEFINITIONS, DEFINITIONS + "~", CHAINCODES))) {
            String name = definition.key().substring(DEFINITIONS.length());
            ArrayNode collections = chaincodes.putArray(name);
            collections(name).forEach(collection -> collections.add(collection.getName()));
            members.forEach(member -> collections.add(IMPLICIT + member.mspId()));
            Optional<RunningContract> own = contract(name);
            builds.put(name, own.isPresent() ? own.get().buildId().toString() : lastDeployment(ledger, name));
        }
    }

    private static String lastDeployment(ChannelLedger ledger, String chaincode) throws IOException {
        return await(ledger.get(
                        DefinitionKeys.LIFECYCLE,
                        DefinitionKeys.sequence(chaincode).toStringUtf8()))
                .map(sequence -> sequence.version().toString())
                .orElse("");
    }

    /** Returns the MSP IDs of a collection's members, or none if the collection is unknown. */
    List<String> membersOf(String chaincode, String collection) throws IOException {
        if (collection.startsWith(IMPLICIT)) {
            return List.of(collection.substring(IMPLICIT.length()));
        }
        List<MSPPrincipal> principals = collections(chaincode)
                .filter(each -> each.getName().equals(collection))
                .flatMap(each -> each.getMemberOrgsPolicy().getSignaturePolicy().getIdentitiesList().stream())
                .toList();
        List<String> members = new ArrayList<>();
        for (MSPPrincipal principal : principals) {
            members.add(MSPRole.parseFrom(principal.getPrincipal()).getMspIdentifier());
        }
        return members;
    }

    /** Returns a chaincode if the network itself builds and runs it. */
    Optional<RunningContract> contract(String name) {
        return network.contracts().stream()
                .filter(contract -> contract.spec().name().equals(name))
                .findFirst();
    }

    private Stream<StaticCollectionConfig> collections(String chaincode) {
        return contract(chaincode).stream()
                .flatMap(contract -> contract.definition().approval().getCollections().getConfigList().stream())
                .map(CollectionConfig::getStaticCollectionConfig);
    }
}
