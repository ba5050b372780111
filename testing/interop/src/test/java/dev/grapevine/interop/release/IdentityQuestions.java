package dev.grapevine.interop.release;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.interop.lab.LoneGoPeer;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.state.StateDatabase;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.hyperledger.fabric.protos.common.Capabilities;
import org.hyperledger.fabric.protos.common.Capability;
import org.hyperledger.fabric.protos.common.Config;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.OrdererAddresses;
import org.hyperledger.fabric.protos.msp.MSPConfig;

/**
 * Asks whether the peer accepts each recorded MSP, and whether the identity is valid for it. MSPs of one version share a channel under different
 * IDs. Each identity creates a proposal with a wrong signature, and the peer's log says which check has refused it.
 */
record IdentityQuestions(Interview interview) {
    private static final int IDEMIX = 1;

    /** On a busy machine, a join with more MSPs can exceed the peer's timeout. */
    private static final int IN_A_CHANNEL = 100;

    /** The MSP's configuration and the identity have one character for each byte. */
    private record Member(String question, int type, String config, String identity) {

        /** Replaces three letters of the MSP ID, so that no length changes. Base64 stays as it is. */
        ByteString renamed(String bytes, String id) {
            return ParityCases.bytes(
                    type == IDEMIX
                            ? bytes.replace("AnonymousMSP", id + "nymousMSP")
                            : bytes.replaceAll("(?<![\\w+/\n])Org", id));
        }

        ConfigGroup organisation(String id) {
            MSPConfig msp = MSPConfig.newBuilder()
                    .setType(type)
                    .setConfig(renamed(config, id))
                    .build();
            return ConfigGroup.newBuilder()
                    .putValues("MSP", Configurations.value(msp))
                    .build();
        }
    }

    void ask() throws IOException {
        Map<String, List<Member>> byVersion = new TreeMap<>();
        add(byVersion, ParityCases.of("identity"), 0, JsonNode::asText);
        add(
                byVersion,
                ParityCases.ofIdemix(),
                IDEMIX,
                hex -> ByteString.fromHex(hex.asText()).toString(StandardCharsets.ISO_8859_1));
        ParityCases.of("pem")
                .forEach(each -> interview
                        .answers()
                        .notAsked(each.question(), "a peer does not show what it has decoded from PEM"));
        for (Map.Entry<String, List<Member>> each : byVersion.entrySet()) {
            try (LoneGoPeer peer = interview.start(StateDatabase.LEVELDB)) {
                peer.join(HandmadeChannel.NAME.name(), Configurations.HANDMADE);
                List<Member> members = each.getValue();
                for (int first = 0; first < members.size(); first += IN_A_CHANNEL) {
                    int end = Math.min(first + IN_A_CHANNEL, members.size());
                    ask(peer, "members" + first, empty(each.getKey()), members.subList(first, end));
                }
            }
        }
    }

    private void add(
            Map<String, List<Member>> byVersion,
            List<ParityCases.Case> cases,
            int type,
            Function<JsonNode, String> bytes) {
        for (ParityCases.Case each : cases) {
            JsonNode input = each.input();
            byVersion
                    .computeIfAbsent(input.get("version").asText(), _ -> new ArrayList<>())
                    .add(new Member(
                            each.question(),
                            type,
                            bytes.apply(input.get("config")),
                            bytes.apply(input.get("identity"))));
            interview
                    .answers()
                    .notAsked(
                            each.question() + ", its identifier, units, signatures and principals", ParityCases.NO_KEY);
        }
    }

    private void ask(LoneGoPeer peer, String channel, Config empty, List<Member> members) throws IOException {
        Map<String, String> ids = new HashMap<>();
        Map<String, ConfigGroup> accepted = new HashMap<>();
        for (Member member : members) {
            if (!ids.containsKey(member.config())) {
                String id = Integer.toString(36 * 36 + ids.size(), 36);
                ids.put(member.config(), id);
                Map<String, ConfigGroup> alone = Map.of(id, member.organisation(id));
                if (hasAcceptableMsps(peer, with(empty, alone))) {
                    accepted.putAll(alone);
                }
            }
        }
        if (!accepted.isEmpty()) {
            peer.join(channel, Configurations.genesis(channel, with(empty, accepted)));
        }
        for (Member member : members) {
            String id = ids.get(member.config());
            if (accepted.containsKey(id)) {
                ask(peer, channel, member.question(), member.renamed(member.identity(), id));
            } else {
                interview.answers().put(member.question(), "MSP refused");
            }
        }
    }

    private void ask(LoneGoPeer peer, String channel, String question, ByteString creator) throws IOException {
        peer.newLog();
        String message;
        try {
            message = peer.propose(LoneGoPeer.proposal(
                            channel, creator, _ -> ByteString.copyFromUtf8("wrong"), ByteString.EMPTY))
                    .getResponse()
                    .getMessage();
        } catch (StatusRuntimeException e) {
            message = e.getMessage();
        }
        String log = peer.newLog();
        if (message.contains("creator is malformed") || message.contains("creator is empty")) {
            interview.answers().put(question, "malformed");
        } else if (log.contains("identity is not valid")) {
            interview.answers().put(question, "invalid");
        } else if (log.contains("signature over the proposal is not valid")) {
            interview.answers().put(question, "valid");
        } else {
            interview.answers().notAsked(question, "the peer refuses the proposal for another reason: " + message);
        }
    }

    /** The peer has joined the handmade channel, so it sets up the MSPs of this block but creates no ledger. */
    private static boolean hasAcceptableMsps(LoneGoPeer peer, ByteString config) {
        String message = peer.askToJoin(Configurations.genesis(HandmadeChannel.NAME.name(), config))
                .getMessage();
        if (!message.contains("already exists") && !message.contains("failed because of validation")) {
            throw new IllegalStateException("the peer's response to a join is unknown: " + message);
        }
        return message.contains("already exists");
    }

    private static ByteString with(Config config, Map<String, ConfigGroup> organisations) {
        return Configurations.change(
                        config, Configurations.APPLICATION, application -> application.putAllGroups(organisations))
                .toByteString();
    }

    /** Returns a configuration without organisations, whose channel capability selects this version of the MSP. */
    private static Config empty(String version) throws InvalidProtocolBufferException {
        Config handmade = Configurations.of(Configurations.HANDMADE);
        Config.Builder config = Configurations.change(
                Configurations.change(handmade, Configurations.APPLICATION, ConfigGroup.Builder::clearGroups),
                Configurations.ORDERER,
                ConfigGroup.Builder::clearGroups)
                .toBuilder();
        Capabilities.Builder capabilities = Capabilities.newBuilder();
        if (!version.equals("V1_0")) {
            capabilities.putCapabilities(version, Capability.getDefaultInstance());
        }
        config.getChannelGroupBuilder().putValues("Capabilities", Configurations.value(capabilities.build()));
        if (!version.equals("V3_0")) {
            config.getChannelGroupBuilder()
                    .putValues(
                            "OrdererAddresses",
                            Configurations.value(OrdererAddresses.newBuilder()
                                    .addAddresses("orderer:7050")
                                    .build()));
        }
        return config.build();
    }
}
