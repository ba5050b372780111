package dev.grapevine.fuzzing;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import dev.grapevine.chaincode.OfflineEndorser;
import dev.grapevine.chaincode.connection.ServiceAddress;
import dev.grapevine.chaincode.connection.TemplateValues;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.endorse.Answer;
import dev.grapevine.chaincode.install.ChaincodePackage;
import dev.grapevine.chaincode.proposal.ProposalException;
import dev.grapevine.cli.chaincode.ServicePackage;
import dev.grapevine.ledger.Policies;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.state.Space;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.hyperledger.fabric.protos.peer.ChaincodeID;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.ChaincodeSpec;
import org.hyperledger.fabric.protos.peer.GetState;
import org.hyperledger.fabric.protos.peer.GetStateByRange;
import org.hyperledger.fabric.protos.peer.PutState;
import org.hyperledger.fabric.protos.peer.QueryMetadata;
import org.hyperledger.fabric.protos.peer.Response;
import org.hyperledger.fabric.protos.peer.SignedProposal;
import org.hyperledger.fabric.protos.peer.WriteBatchState;
import org.hyperledger.fabric.protos.peer.WriteRecord;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;

/** What clients, administrators and chaincodes send to the endorser. */
final class Chaincodes {
    private static final String NAME = "shop";
    private static final long MEMORY = 16 << 20;

    private Chaincodes() {}

    private static ByteString text(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private static OfflineEndorser peer() {
        OfflineEndorser peer = new OfflineEndorser(MEMORY);
        IntStream.range(0, 120).forEach(number -> peer.put(Space.ofPublic(NAME), text("key" + number), text("value")));
        return peer;
    }

    /** Lets time run out. Any failure but the refusal of the proposal is a finding, and so is whatever the peer still holds. */
    private static void conclude(OfflineEndorser peer, CompletableFuture<Answer> answer) {
        List.copyOf(peer.deadlines).forEach(Runnable::run);
        peer.work();
        if (!answer.isDone() || peer.memory.used() != 0 || peer.openMoments != 0) {
            throw new AssertionError("the proposal has no answer, or the peer still holds memory or a snapshot for it");
        }
        try {
            answer.join();
        } catch (CompletionException failure) {
            if (!(failure.getCause() instanceof ProposalException)) {
                throw failure;
            }
        }
    }

    /** The bytes of a proposal to an application's chaincode or to {@code _lifecycle}. */
    static Target proposal() {
        ApproveChaincodeDefinitionForMyOrgArgs.Builder definition = ApproveChaincodeDefinitionForMyOrgArgs.newBuilder()
                .setName("other")
                .setVersion("1")
                .setSequence(1);
        definition
                .getCollectionsBuilder()
                .addConfigBuilder()
                .getStaticCollectionConfigBuilder()
                .setName("secrets")
                .getMemberOrgsPolicyBuilder()
                .setSignaturePolicy(Policies.memberOf("Org1MSP"));
        Stream<SignedProposal> lifecycle = Stream.of(
                        "ApproveChaincodeDefinitionForMyOrg",
                        "CheckCommitReadiness",
                        "CommitChaincodeDefinition",
                        "QueryApprovedChaincodeDefinition",
                        "QueryChaincodeDefinitions",
                        "QueryInstalledChaincodes")
                .map(function -> OfflineEndorser.proposal(
                        "_lifecycle", text(function), definition.build().toByteString()));
        List<ByteString> seeds = Stream.concat(lifecycle, Stream.of(OfflineEndorser.proposal(NAME, text("put"))))
                .map(SignedProposal::getProposalBytes)
                .toList();
        return new Target(seeds, input -> {
            OfflineEndorser peer = new OfflineEndorser(MEMORY);
            peer.deploy(NAME, "escc");
            try {
                conclude(
                        peer,
                        peer.propose(SignedProposal.newBuilder()
                                .setProposalBytes(input)
                                .setSignature(text("signed"))
                                .build()));
            } catch (ProposalException refused) {
                // The client is told why.
            }
        });
    }

    /** The messages of a chaincode in one transaction, each with its length in front. */
    static Target messages() throws IOException {
        GetState key = GetState.newBuilder().setKey("key1").build();
        PutState secret = PutState.newBuilder()
                .setCollection("_implicit_org_Org1MSP")
                .setKey("key")
                .setValue(text("value"))
                .build();
        ByteString page = QueryMetadata.newBuilder().setPageSize(3).build().toByteString();
        List<ByteString> seeds = List.of(
                conversation(Map.of(
                        ChaincodeMessage.Type.GET_STATE,
                        key,
                        ChaincodeMessage.Type.GET_STATE_METADATA,
                        key,
                        ChaincodeMessage.Type.GET_HISTORY_FOR_KEY,
                        key,
                        ChaincodeMessage.Type.GET_STATE_MULTIPLE,
                        key)),
                conversation(Map.of(
                        ChaincodeMessage.Type.PUT_STATE,
                        secret,
                        ChaincodeMessage.Type.WRITE_BATCH_STATE,
                        WriteBatchState.newBuilder()
                                .addRec(WriteRecord.newBuilder().setKey("key").setType(WriteRecord.Type.DEL_STATE))
                                .build())),
                conversation(Map.of(
                        ChaincodeMessage.Type.GET_STATE_BY_RANGE,
                        GetStateByRange.getDefaultInstance(),
                        ChaincodeMessage.Type.QUERY_STATE_NEXT,
                        key)),
                conversation(Map.of(
                        ChaincodeMessage.Type.GET_STATE_BY_RANGE,
                        GetStateByRange.newBuilder().setMetadata(page).build())),
                conversation(Map.of(
                        ChaincodeMessage.Type.INVOKE_CHAINCODE,
                        ChaincodeSpec.newBuilder()
                                .setChaincodeId(ChaincodeID.newBuilder().setName("shop/handmade"))
                                .build())));
        return new Target(seeds, input -> {
            OfflineEndorser peer = peer();
            ChaincodeStream stream = peer.deploy(NAME, "escc");
            CompletableFuture<Answer> answer = peer.propose(OfflineEndorser.proposal(NAME));
            try (InputStream messages = input.newInput()) {
                for (ChaincodeMessage next = ChaincodeMessage.parseDelimitedFrom(messages);
                        next != null;
                        next = ChaincodeMessage.parseDelimitedFrom(messages)) {
                    stream.receive(next);
                    peer.work();
                }
            } catch (InvalidProtocolBufferException malformed) {
                stream.end("gRPC ends the call");
            }
            conclude(peer, answer);
        });
    }

    private static ByteString conversation(Map<ChaincodeMessage.Type, MessageLite> requests) throws IOException {
        ByteString.Output all = ByteString.newOutput();
        for (ChaincodeMessage.Type type : new TreeSet<>(requests.keySet())) {
            OfflineEndorser.message(NAME, type, requests.get(type)).writeDelimitedTo(all);
        }
        OfflineEndorser.message(
                        NAME,
                        ChaincodeMessage.Type.COMPLETED,
                        Response.newBuilder().setStatus(200).build())
                .writeDelimitedTo(all);
        return all.toByteString();
    }

    /** A package before it is compressed: a fuzzer gets nowhere through gzip. */
    static Target archive() throws IOException {
        ByteString file = ServicePackage.of("shop_1", "{\"address\": \"shop:9999\"}");
        return new Target(List.of(ByteString.readFrom(new GZIPInputStream(file.newInput()))), input -> {
            ByteString.Output packed = ByteString.newOutput();
            try (GZIPOutputStream gzip = new GZIPOutputStream(packed)) {
                input.writeTo(gzip);
            }
            install(packed.toByteString());
        });
    }

    /** The file {@code connection.json} of a package. */
    static Target connection() {
        ByteString seed = text("""
                {"address": "{{.peername}}:9999", "dial_timeout": "1m30s", "tls_required": true, "root_cert": "PEM", "domain": "shop",
                 "client_auth_required": true, "client_cert": "PEM", "client_key": "PEM", "more": {"a": [1]}}""");
        return new Target(List.of(seed), input -> install(ServicePackage.of("shop_1", input.toStringUtf8())));
    }

    private static void install(ByteString file) {
        try {
            ServiceAddress unused = ServiceAddress.of(
                    ChaincodePackage.read(file), TemplateValues.ofStrings(Map.of("peername", "peer0")));
        } catch (EndorsementException | IOException refused) {
            // The administrator is told why.
        }
    }
}
