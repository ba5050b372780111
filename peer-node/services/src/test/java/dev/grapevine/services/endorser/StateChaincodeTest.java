package dev.grapevine.services.endorser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.services.RecordedLedger;
import dev.grapevine.services.TestProposal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.peer.Response;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateChaincodeTest {
    /** The chaincode "assets" and its collections are defined by then. */
    private static final int HEIGHT = 12;

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Test
    void morePrivateReadsThanThreadsAreAllAnswered(@TempDir Path folder) throws IOException {
        try (RecordedLedger ledger = RecordedLedger.withPrivateData(folder)) {
            ledger.commit(HEIGHT);
            StateChaincode chaincode = new StateChaincode(ledger.channels, ledger.peer);
            UnpackedProposal read = proposalOfAMember("GetPrivateData", "assets", "shared", "no such key");
            CompletableFuture<UnpackedProposal> burst = new CompletableFuture<>();

            List<CompletableFuture<Response>> responses = Stream.generate(
                            () -> burst.thenComposeAsync(chaincode::invoke, ledger.serviceThreads()))
                    .limit(100)
                    .toList();
            burst.complete(read);

            assertThat(CompletableFuture.allOf(responses.toArray(CompletableFuture<?>[]::new)))
                    .succeedsWithin(TIMEOUT);
            assertThat(responses)
                    .extracting(CompletableFuture::join)
                    .containsOnly(SystemChaincode.success(ByteString.EMPTY));
        }
    }

    private static UnpackedProposal proposalOfAMember(String... arguments) throws InvalidProtocolBufferException {
        Block block = RecordedLedger.BLOCKS.get(HEIGHT - 1);
        Payload transaction =
                Payload.parseFrom(Envelope.parseFrom(block.getData().getData(0)).getPayload());
        TestProposal proposal = new TestProposal(
                "",
                StateChaincode.NAME,
                Stream.of(arguments).map(ByteString::copyFromUtf8).toList());
        proposal.signature.setCreator(
                SignatureHeader.parseFrom(transaction.getHeader().getSignatureHeader())
                        .getCreator());
        proposal.channel.setChannelId(RecordedLedger.NAME);
        return UnpackedProposal.unpack(proposal.signed());
    }
}
