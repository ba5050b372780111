package dev.grapevine.interop.release;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.cli.ledger.BlockFiles;
import dev.grapevine.interop.lab.LoneGoPeer;
import dev.grapevine.laboratory.recording.Recording;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.proto.RecordedNetwork;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockMetadataIndex;
import org.hyperledger.fabric.protos.common.Config;
import org.hyperledger.fabric.protos.common.ConfigValue;
import org.hyperledger.fabric.protos.msp.FabricMSPConfig;
import org.hyperledger.fabric.protos.msp.FabricNodeOUs;
import org.hyperledger.fabric.protos.msp.MSPConfig;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.SignedProposal;

/**
 * Gives the peer the proposals of a recording, each at its recorded height. The recorded peer's key is gone, so Org1MSP gets the CA of this peer as a
 * second root, in the channels and in the peer's own MSP.
 */
record ProposalQuestions(Interview interview, String name) {
    private static final String RELEASE = "v3.1.5";
    private static final String ORGANISATION = "Org1";

    void ask() throws IOException, InterruptedException {
        try (Recording recording = new Recording(RecordedNetwork.path(name));
                BlockFiles lab = new BlockFiles(recording.blocks("blocks.zip"));
                BlockFiles other = new BlockFiles(recording.blocks("blocks-other.zip"));
                RecordedChaincodes chaincodes = new RecordedChaincodes(recording.registered(RELEASE))) {
            List<JsonNode> lines = new ArrayList<>();
            recording.lines(RELEASE + ".jsonl", lines::add);
            Block genesis = lab.next();
            ByteString authority = msp(Configurations.of(genesis)).getRootCerts(0);
            try (LoneGoPeer peer = interview.start(
                    recording.settings().database(),
                    (msp, variables) -> prepare(msp, variables, authority, recording.settings()))) {
                LoneGoPeer.Channel labChannel = peer.join("lab", withOurAuthority("lab", genesis));
                LoneGoPeer.Channel otherChannel = peer.join("other", withOurAuthority("other", other.next()));
                for (JsonNode line : lines) {
                    advance(labChannel, "lab", lab, line);
                    advance(otherChannel, "other", other, line);
                    ask(peer, chaincodes, line);
                }
            }
        }
    }

    private void advance(LoneGoPeer.Channel channel, String channelName, Iterator<Block> blocks, JsonNode line)
            throws InterruptedException {
        while (channel.orderer().height()
                < line.path("height").path(channelName).asLong()) {
            Block recorded = blocks.next();
            String question =
                    name + "/" + channelName + ": block " + recorded.getHeader().getNumber();
            Block.Builder ordered = recorded.toBuilder();
            ordered.getMetadataBuilder().setMetadata(BlockMetadataIndex.COMMIT_HASH_VALUE, ByteString.EMPTY);
            channel.orderer().add(ordered.build());
            Optional<Block> block = channel.next(Interview.PATIENCE.multipliedBy(4));
            interview.answers().put(question, block.map(Interview::codes).orElse("the peer does not commit the block"));
            Block committed =
                    block.orElseThrow(() -> new IllegalStateException("the later proposals depend on " + question));
            interview
                    .answers()
                    .putCumulative(
                            question + ", commit hash",
                            Interview.shortened(ClaimedVerdict.of(committed).commitHash()));
        }
    }

    private void ask(LoneGoPeer peer, RecordedChaincodes chaincodes, JsonNode line) {
        String question = name + ": proposal " + line.path("n").asText() + ", "
                + line.path("kind").asText() + ", " + line.path("name").asText();
        ProposalResponse expected =
                Recording.parse(Recording.bytes(line.path("response")), ProposalResponse.getDefaultInstance());
        if (expected.getResponse().getMessage().contains("could not launch chaincode")) {
            interview.answers().notAsked(question, "the recording does not say how the chaincode's service has failed");
            return;
        }
        List<RecordedChaincodes.Said> script = RecordedChaincodes.Said.in(line);
        // System chaincodes fill their results from maps.
        boolean unordered = line.path("chaincode").asText().matches("_lifecycle|cscc")
                || script.stream()
                        .map(RecordedChaincodes.Said::message)
                        .anyMatch(message -> message.getType() == ChaincodeMessage.Type.INVOKE_CHAINCODE
                                && message.getPayload().toStringUtf8().contains("_lifecycle"));
        chaincodes.begin(script);
        ProposalResponse response = ProposalResponse.getDefaultInstance();
        String failure = "";
        try {
            response = peer.propose(
                    Recording.parse(Recording.bytes(line.path("proposal")), SignedProposal.getDefaultInstance()));
        } catch (StatusRuntimeException e) {
            failure = e.getStatus().getDescription();
        }
        Transcript recorded = Transcript.of(
                script, expected, line.has("grpc") ? line.path("message").asText() : "", unordered);
        Transcript given = Transcript.of(chaincodes.heard(), response, failure, unordered);
        for (Map.Entry<String, String> obstacle : OBSTACLES.entrySet()) {
            if (given.toString().contains(obstacle.getKey())
                    && !recorded.toString().contains(obstacle.getKey())) {
                interview.answers().notAsked(question, obstacle.getValue());
                return;
            }
        }
        interview.answers().put(question, given.against(recorded));
    }

    /** Errors that arise because this peer is alone, with the reasons to report. */
    private static final Map<String, String> OBSTACLES = new TreeMap<>(Map.of(
            "private data matching public hash version is not available",
                    "the peer lacks private data that it had from another peer or proposal",
            "error distributing private data", "the collection requires other peers"));

    private static FabricMSPConfig msp(Config config) throws InvalidProtocolBufferException {
        ConfigValue value = config.getChannelGroup()
                .getGroupsOrThrow(Configurations.APPLICATION)
                .getGroupsOrThrow(ORGANISATION)
                .getValuesOrThrow("MSP");
        return FabricMSPConfig.parseFrom(MSPConfig.parseFrom(value.getValue()).getConfig());
    }

    /** The header stays, because the recorded blocks follow it. A peer does not compare the genesis block with its header. */
    private static Block withOurAuthority(String channel, Block genesis) throws InvalidProtocolBufferException {
        Config config = Configurations.of(genesis);
        FabricMSPConfig.Builder msp = msp(config).toBuilder()
                .addAllRootCerts(HandmadeChannel.ORG1
                        .mspConfig(HandmadeChannel.ORG1.customaryMspId())
                        .getRootCertsList());
        FabricNodeOUs.Builder units = msp.getFabricNodeOusBuilder();
        units.getAdminOuIdentifierBuilder().clearCertificate();
        units.getPeerOuIdentifierBuilder().clearCertificate();
        ConfigValue value = Configurations.value(
                MSPConfig.newBuilder().setConfig(msp.build().toByteString()).build());
        Config changed = Configurations.change(
                config,
                Configurations.APPLICATION,
                application -> application.putGroups(
                        ORGANISATION,
                        application.getGroupsOrThrow(ORGANISATION).toBuilder()
                                .putValues("MSP", value)
                                .build()));
        return genesis.toBuilder()
                .setData(Configurations.genesis(channel, changed.toByteString()).getData())
                .build();
    }

    private static void prepare(
            Path msp, Map<String, String> variables, ByteString authority, Recording.Settings settings)
            throws IOException {
        Files.write(msp.resolve("cacerts/recorded.pem"), authority.toByteArray());
        Path units = msp.resolve("config.yaml");
        Files.writeString(units, Files.readString(units).replaceAll("(?m)^ *Certificate:.*\n", ""));
        Path builder = Path.of(variables.get("FABRIC_CFG_PATH"), "config/nobuilder/bin");
        Files.writeString(builder.resolve("detect"), "#!/bin/sh\ngrep -qi ccaas \"$2/metadata.json\"\n");
        Files.writeString(
                builder.resolve("release"),
                "echo '{\"address\": \"127.0.0.1:%d\", \"dial_timeout\": \"10s\"}' >\"$2/chaincode/server/connection.json\"\n"
                        .formatted(RecordedChaincodes.PORT),
                StandardOpenOption.APPEND);
        variables.put("CORE_LEDGER_STATE_TOTALQUERYLIMIT", Integer.toString(settings.totalQueryLimit()));
        variables.put("CORE_PEER_GOSSIP_PVTDATA_IMPLICITCOLLECTIONDISSEMINATIONPOLICY_MAXPEERCOUNT", "0");
        // The proposals have the time of their recording.
        variables.put("CORE_PEER_AUTHENTICATION_TIMEWINDOW", "175200h");
    }
}
