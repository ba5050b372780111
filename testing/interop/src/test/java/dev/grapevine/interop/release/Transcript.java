package dev.grapevine.interop.release;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.laboratory.recording.UnorderedFields;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.QueryResponse;
import org.hyperledger.fabric.protos.peer.Response;

/** What a peer has said to chaincodes and to the client for one proposal, without the parts that differ from run to run. */
record Transcript(List<String> parts) {
    private static final int SHOWN = 240;

    /** @param failure the error of the call, or empty */
    static Transcript of(
            List<RecordedChaincodes.Said> messages, ProposalResponse response, String failure, boolean unordered) {
        List<String> parts = new ArrayList<>();
        for (RecordedChaincodes.Said said : messages) {
            if (said.byPeer()) {
                QueryResponse page = said.page();
                ByteString payload = page.getId().isEmpty()
                        ? said.message().getPayload()
                        : page.toBuilder().clearId().build().toByteString();
                parts.add(said.message().getType() + " to " + said.chaincode() + ": " + text(payload, unordered));
            }
        }
        Response inner = response.getResponse();
        parts.add("response: " + failure + inner.getStatus() + " " + text(inner.getMessageBytes(), false));
        parts.add("payload: " + text(inner.getPayload(), unordered));
        parts.add((response.hasEndorsement() ? "endorsed: " : "not endorsed: ")
                + text(response.getPayload(), unordered || !response.hasEndorsement()));
        parts.add("interest: " + text(response.getInterest().toByteString(), true));
        return new Transcript(parts);
    }

    private static String text(ByteString bytes, boolean unordered) {
        String text = unordered ? UnorderedFields.sorted(bytes) : bytes.toString(StandardCharsets.ISO_8859_1);
        // Go's protobuf library varies the space in its errors from one program to the next.
        return text.replace("proto:\u00c2\u00a0", "proto: ");
    }

    /** Shows where this transcript first leaves the recorded one, with a digest of all of it. */
    String against(Transcript recorded) {
        if (equals(recorded)) {
            return "as recorded";
        }
        int part = Arrays.mismatch(parts.toArray(), recorded.parts.toArray());
        String here = parts.get(part);
        int place = Arrays.mismatch(here.toCharArray(), recorded.parts.get(part).toCharArray());
        int start = place < SHOWN / 2 ? 0 : place - SHOWN / 4;
        return "part " + (part + 1) + " has '" + here.substring(start, Math.min(here.length(), start + SHOWN))
                + "', all " + Interview.shortened(Sha256.of(ByteString.copyFromUtf8(String.join("\n", parts))));
    }
}
