package dev.grapevine.laboratory.recording;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.endorse.Answer;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.hyperledger.fabric.protos.gossip.PrivatePayload;
import org.hyperledger.fabric.protos.peer.ChaincodeAction;
import org.hyperledger.fabric.protos.peer.ChaincodeInterest;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.ProposalResponsePayload;
import org.hyperledger.fabric.protos.peer.Response;
import org.hyperledger.fabric.protos.transientstore.TxPvtReadWriteSetWithConfigInfo;

/** Compares an answer with the recorded one, part by part, so that the first difference says where to look. */
record RecordedAnswer(JsonNode line, ProposalResponse recorded) {
    static RecordedAnswer of(JsonNode line) {
        return new RecordedAnswer(
                line, Recording.parse(Recording.bytes(line.path("response")), ProposalResponse.getDefaultInstance()));
    }

    void compare(CompletableFuture<Answer> given) {
        String there = line.has("grpc") ? line.path("message").asText() : "";
        try {
            Answer answer = given.join();
            Difference.require(!line.has("grpc"), "error of the call", "", there);
            compare(answer);
        } catch (CompletionException e) {
            String here = String.valueOf(e.getCause() == null ? e : e.getCause().getMessage());
            Difference.require(
                    line.has("grpc") && PeerSpecificTexts.areEqual(here, there), "error of the call", here, there);
        }
    }

    private void compare(Answer answer) {
        boolean unordered = line.path("chaincode").asText().equals(DefinitionKeys.LIFECYCLE);
        compare(answer.response(), recorded.getResponse(), unordered);
        Difference.requireEqual(
                "a payload",
                answer.payload().isPresent(),
                !recorded.getPayload().isEmpty());
        answer.payload().ifPresent(payload -> comparePayload(payload, unordered));
        Difference.requireEqual("an endorsement", answer.endorsed(), recorded.hasEndorsement());
        Difference.requireEqual("an interest", answer.interest().isPresent(), recorded.hasInterest());
        answer.interest().ifPresent(interest -> compare(interest, recorded.getInterest()));
        compare(answer.privateData());
    }

    private static void compare(Response here, Response there, boolean unordered) {
        Difference.requireEqual("status", here.getStatus(), there.getStatus());
        Difference.require(
                PeerSpecificTexts.areEqual(here.getMessage(), there.getMessage()),
                "message",
                here.getMessage(),
                there.getMessage());
        Difference.require(
                unordered
                        ? UnorderedFields.areEqual(here.getPayload(), there.getPayload())
                        : here.getPayload().equals(there.getPayload()),
                "payload of the response",
                here.getPayload(),
                there.getPayload());
    }

    private void comparePayload(ByteString payload, boolean unordered) {
        ProposalResponsePayload here = Recording.parse(payload, ProposalResponsePayload.getDefaultInstance());
        ProposalResponsePayload there =
                Recording.parse(recorded.getPayload(), ProposalResponsePayload.getDefaultInstance());
        Difference.requireEqual("hash of the proposal", here.getProposalHash(), there.getProposalHash());
        ChaincodeAction ours = Recording.parse(here.getExtension(), ChaincodeAction.getDefaultInstance());
        ChaincodeAction theirs = Recording.parse(there.getExtension(), ChaincodeAction.getDefaultInstance());
        Difference.requireEqual("results", ResultsText.of(ours.getResults()), ResultsText.of(theirs.getResults()));
        Difference.requireEqual("results", ours.getResults(), theirs.getResults());
        Difference.requireEqual("event", ours.getEvents(), theirs.getEvents());
        Difference.requireEqual("chaincode", ours.getChaincodeId(), theirs.getChaincodeId());
        // The payload has a copy of the response, whose message may end differently on each peer.
        compare(ours.getResponse(), theirs.getResponse(), unordered);
        ByteString rest = here.toBuilder()
                .setExtension(ours.toBuilder()
                        .setResponse(theirs.getResponse())
                        .build()
                        .toByteString())
                .build()
                .toByteString();
        boolean endorsed = recorded.hasEndorsement() && !unordered;
        Difference.requireEqual("payload", endorsed ? payload : rest, recorded.getPayload());
    }

    private static void compare(ChaincodeInterest here, ChaincodeInterest there) {
        Difference.require(
                UnorderedFields.areEqual(here.toByteString(), there.toByteString()), "interest", here, there);
    }

    private void compare(List<PrivateWriteSet> here) {
        ByteString transaction = here.isEmpty() ? ByteString.EMPTY : here.get(0).transaction();
        List<PrivateWriteSet> there = new ArrayList<>();
        for (JsonNode entry : line.path("private")) {
            there.addAll(PrivateWriteSet.split(
                    transaction,
                    Recording.parse(Recording.bytes(entry), TxPvtReadWriteSetWithConfigInfo.getDefaultInstance())));
        }
        Difference.requireEqual("private sets", here.size(), there.size());
        for (int index = 0; index < here.size(); index++) {
            PrivatePayload ours = here.get(index).toPayload();
            PrivatePayload theirs = there.get(index).toPayload();
            Difference.require(
                    UnorderedFields.areEqual(ours.toByteString(), theirs.toByteString()), "private data", ours, theirs);
        }
    }
}
