package dev.grapevine.interop.release;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.interop.lab.LoneGoPeer;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.DefinitionChanges;
import dev.grapevine.ledger.compose.TransactionDraft;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Gatherers;
import org.hyperledger.fabric.protos.common.Config;
import org.hyperledger.fabric.protos.common.ConfigEnvelope;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.peer.ACLs;
import org.hyperledger.fabric.protos.peer.APIResource;
import org.hyperledger.fabric.protos.peer.ApplicationPolicy;
import org.hyperledger.fabric.protos.peer.ChaincodeEndorsedAction;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.peer.Endorsement;

/** Asks about the recorded configurations: whether the peer accepts them, what their policies decide, and which updates may follow. */
record ConfigurationQuestions(Interview interview) {
    private static final String CHANNEL = "lab";

    /** Each channel keeps the peer busy, so a new one takes over after this many cases. */
    private static final int CASES_OF_A_PEER = 40;

    void askPolicies() throws IOException, InterruptedException {
        try {
            Twins twins = new Twins();
            for (List<ParityCases.Case> cases : ParityCases.of("channel").stream()
                    .gather(Gatherers.windowFixed(CASES_OF_A_PEER))
                    .toList()) {
                try (LoneGoPeer peer = interview.start(StateDatabase.LEVELDB)) {
                    Map<String, Boolean> accepted = new HashMap<>();
                    for (ParityCases.Case each : cases) {
                        String name = "c" + cases.indexOf(each);
                        boolean joins = accepted.computeIfAbsent(
                                each.input().get("config").asText(),
                                config -> peer.askToJoin(Configurations.genesis(name, ParityCases.bytes(config)))
                                                .getStatus()
                                        == Status.SUCCESS_VALUE);
                        interview.answers().put(each.question(), joins ? "accepted" : "refused");
                        if (joins && !each.input().path("policies").isEmpty()) {
                            evaluate(peer, name + "-policies", each.question() + ", policies", each.input(), twins);
                        } else if (!each.input().path("policies").isEmpty()) {
                            interview.answers().put(each.question() + ", policies", "none");
                        }
                    }
                }
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a recorded signer cannot be replaced", e);
        }
    }

    /** Defines a chaincode for each policy, and invokes it with the twins of the recorded signers as endorsers. */
    private void evaluate(LoneGoPeer peer, String name, String question, JsonNode input, Twins twins)
            throws IOException, InterruptedException, GeneralSecurityException {
        Config config =
                Config.parseFrom(ParityCases.bytes(twins.in(input.get("config").asText())));
        ACLs readers = ACLs.newBuilder()
                .putAcls(
                        "event/Block",
                        APIResource.newBuilder()
                                .setPolicyRef("LifecycleEndorsement")
                                .build())
                .build();
        config = Configurations.change(
                Configurations.withOurOrderer(config),
                Configurations.APPLICATION,
                application -> application
                        .putPolicies("LifecycleEndorsement", Configurations.ANYBODY)
                        .putValues("ACLs", Configurations.value(readers)));
        LoneGoPeer.Channel channel;
        try {
            channel = peer.join(name, Configurations.genesis(name, config.toByteString()));
        } catch (IllegalStateException refused) {
            interview.answers().notAsked(question, "the peer refuses the channel with the handmade orderer");
            return;
        }
        List<ByteString> definitions = new ArrayList<>();
        List<ByteString> invocations = new ArrayList<>();
        for (JsonNode policy : input.get("policies")) {
            String chaincode = "p" + definitions.size();
            String path = policy.asText().startsWith("/") ? policy.asText() : "/Channel/" + policy.asText();
            ByteString reference = Fields.serialise(
                    ApplicationPolicy.CHANNEL_CONFIG_POLICY_REFERENCE_FIELD_NUMBER, ParityCases.bytes(path));
            ChaincodeChanges definition =
                    DefinitionChanges.define(chaincode, 1, reference, CollectionConfigPackage.getDefaultInstance());
            definitions.add(draft(name, DefinitionChanges.LIFECYCLE, chaincode, definition)
                    .endorsedBy(List.of())
                    .toByteString());
            TransactionDraft draft = draft(
                    name,
                    chaincode,
                    "call " + chaincode,
                    ChaincodeChanges.of(chaincode).write("key", "value"));
            ChaincodeEndorsedAction.Builder action =
                    ChaincodeEndorsedAction.newBuilder().setProposalResponsePayload(draft.response());
            for (JsonNode signed : input.path("signatures")) {
                String identity = signed.get(2).asText();
                ByteString twin = ParityCases.bytes(twins.in(identity));
                action.addEndorsements(Endorsement.newBuilder()
                        .setEndorser(twin)
                        .setSignature(twins.signAgain(
                                identity,
                                ParityCases.bytes(signed.get(0).asText()),
                                ParityCases.bytes(signed.get(1).asText()),
                                draft.response().concat(twin))));
            }
            invocations.add(draft.submitted(action.build()).toByteString());
        }
        channel.orderer().order(definitions);
        if (channel.next(Interview.PATIENCE).map(Interview::codes).orElse("").matches("(VALID ?)+")) {
            channel.orderer().order(invocations);
            interview
                    .answers()
                    .put(
                            question,
                            channel.next(Interview.PATIENCE)
                                    .map(Interview::codes)
                                    .orElse("the peer does not commit the block"));
        } else {
            interview.answers().notAsked(question, "no chaincode can be defined in this channel");
        }
    }

    private static TransactionDraft draft(String channel, String chaincode, String nonce, ChaincodeChanges changes) {
        return new TransactionDraft(
                new ChannelId(channel),
                chaincode,
                HandmadeChannel.ORDERER,
                ByteString.copyFromUtf8(nonce),
                ChaincodeChanges.together(changes));
    }

    /** Each update needs a new peer, because its signatures cover the channel's name, and a refusal ends the peer. */
    void askUpdates() throws IOException {
        for (ParityCases.Case each : ParityCases.of("channel")) {
            if (each.input().has("next")) {
                try (LoneGoPeer peer = interview.start(StateDatabase.LEVELDB)) {
                    interview
                            .answers()
                            .put(each.question(), follows(peer, each.input()) ? "committed" : "not committed");
                }
            }
        }
    }

    private static boolean follows(LoneGoPeer peer, JsonNode input) throws IOException {
        Config config = Config.parseFrom(ParityCases.bytes(input.get("config").asText()));
        ConfigEnvelope.Builder next =
                ConfigEnvelope.parseFrom(ParityCases.bytes(input.get("next").asText())).toBuilder();
        if (next.getConfig().getChannelGroup().containsGroups(Configurations.ORDERER)) {
            next.setConfig(Configurations.withOurOrderer(next.getConfig()));
        }
        peer.join(
                        CHANNEL,
                        Configurations.genesis(
                                CHANNEL, Configurations.withOurOrderer(config).toByteString()))
                .orderer()
                .order(List.of(Configurations.transaction(CHANNEL, next.build().toByteString())));
        // These channels let nobody read blocks, so only the log shows the commit.
        StringBuilder log = new StringBuilder();
        Instant end = Instant.now().plus(Interview.PATIENCE);
        boolean waiting = true;
        while (waiting && log.indexOf("Committed block [1]") < 0) {
            LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
            waiting = peer.isAlive() && Instant.now().isBefore(end);
            log.append(peer.newLog());
        }
        return log.indexOf("Committed block [1]") >= 0;
    }
}
