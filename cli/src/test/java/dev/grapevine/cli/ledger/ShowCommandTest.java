package dev.grapevine.cli.ledger;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static dev.grapevine.ledger.HandmadeChannel.CLIENT;
import static dev.grapevine.ledger.HandmadeChannel.PEER1;
import static dev.grapevine.ledger.HandmadeChannel.PEER2;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.chaincode.script.Invocation;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.cli.Grapevine;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.TransactionDraft;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.PkiId;
import io.grpc.stub.StreamObserver;
import java.io.FilterWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;
import org.hyperledger.fabric.protos.peer.ChaincodeEndorsedAction;
import org.hyperledger.fabric.protos.peer.ChaincodeEvent;
import org.hyperledger.fabric.protos.peer.ChaincodeInvocationSpec;
import org.hyperledger.fabric.protos.peer.ChaincodeProposalPayload;
import org.hyperledger.fabric.protos.peer.DeliverResponse;
import org.hyperledger.fabric.protos.peer.Endorsement;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class ShowCommandTest {
    private static final ByteString BINARY = ByteString.fromHex("00ff80");
    private static final String HOSTILE = "a\"\\\n9:9 VALID\r\u001b[2J\u009b\u007f\u202e\u0000é😀";
    private static final HandmadeChannel CHANNEL = new HandmadeChannel();

    private static MemberFiles reader;
    private BlockServer peer;

    @BeforeAll
    static void makeAnIdentity(@TempDir Path directory) throws IOException {
        NetworkDescription network = NetworkDescription.local(directory.resolve("crypto"), 1, 1);
        network.generate();
        reader = network.user(1, "Admin");
    }

    @BeforeEach
    void start() throws IOException {
        peer = new BlockServer();
        commit(TxValidationCode.VALID, CHANNEL.genesis().getData().getData(0));
    }

    @AfterEach
    void stop() {
        peer.close();
    }

    private void commit(TxValidationCode code, ByteString... entries) {
        peer.commit(Collections.nCopies(entries.length, code), entries);
    }

    private void commitTwoBlocksOfThree() {
        for (int block = 0; block < 2; block++) {
            commit(TxValidationCode.VALID, put("a"), put("b"), put("c"));
        }
    }

    private static ByteString put(String key) {
        return endorsed(call(ChaincodeChanges.of("shop").write(key, "1"), copyFromUtf8("Put")));
    }

    private static TransactionDraft call(ChaincodeChanges changes, ByteString... words) {
        TransactionDraft draft = CHANNEL.draft("shop", changes);
        ChaincodeInvocationSpec.Builder call = ChaincodeInvocationSpec.newBuilder();
        call.getChaincodeSpecBuilder().getInputBuilder().addAllArgs(List.of(words));
        draft.setProposal(ChaincodeProposalPayload.newBuilder()
                .setInput(call.build().toByteString())
                .putTransientMap("leaked", copyFromUtf8("secret"))
                .build()
                .toByteString());
        return draft;
    }

    private static void setEvent(TransactionDraft draft, String name, ByteString payload) {
        draft.action()
                .setEvents(ChaincodeEvent.newBuilder()
                        .setEventName(name)
                        .setPayload(payload)
                        .build()
                        .toByteString());
    }

    private static ByteString endorsed(TransactionDraft draft) {
        return draft.endorsedBy(List.of(PEER1, PEER2)).toByteString();
    }

    private static ByteString envelope(ByteString payload) {
        return Envelope.newBuilder()
                .setPayload(payload)
                .setSignature(BINARY)
                .build()
                .toByteString();
    }

    private List<String> words(String... arguments) {
        List<String> words = new ArrayList<>(List.of(
                "ledger",
                "show",
                "-c",
                "lab",
                "--peer=" + peer.address(),
                "--msp-dir=" + reader.msp(),
                "--msp-id=Org1MSP"));
        words.addAll(List.of(arguments));
        return words;
    }

    private CommandRun show(String... arguments) {
        return CommandRun.of(words(arguments).toArray(String[]::new));
    }

    private static String hash(String text) {
        return Hex.of(Sha256.of(copyFromUtf8(text)));
    }

    @Test
    void showsEveryPartOfATransactionAndPrivateDataOnlyAsHashes() {
        ChaincodeChanges changes = ChaincodeChanges.of("shop")
                .read("apple", new Height(7, 2))
                .read("pear", null)
                .write("apple", BINARY)
                .delete("plum")
                .setPolicy("apple", BINARY)
                .readPrivate("prices", "secret key", new Height(3, 0))
                .writePrivate("prices", "secret key", "secret value");
        changes.keys()
                .addRangeQueriesInfoBuilder()
                .setStartKey("a")
                .setEndKey("c")
                .setItrExhausted(true)
                .getRawReadsBuilder()
                .addKvReadsBuilder()
                .setKey("b")
                .getVersionBuilder()
                .setBlockNum(4);
        TransactionDraft draft = call(changes, copyFromUtf8("Sell"), copyFromUtf8("apple"), BINARY);
        draft.channelHeader().getTimestampBuilder().setSeconds(86_400);
        draft.action().getResponseBuilder().setPayload(copyFromUtf8("sold"));
        setEvent(draft, "Sold", BINARY);
        commit(TxValidationCode.MVCC_READ_CONFLICT, put("other"), endorsed(draft));
        String id = draft.channelHeader().getTxId();

        CommandRun run = show(id, "--json");

        ObjectNode json = (ObjectNode) run.json();
        assertThat(json.at("/creator/subject").asText()).contains("CN=User1@org1.example");
        assertThat(json.at("/creator/pki_id").asText())
                .isEqualTo(PkiId.of(Invocation.parse(CLIENT.serialized(), SerializedIdentity.parser()))
                        .hex());
        assertThat(json.get("endorsers").findValuesAsText("msp_id")).containsExactly("Org1MSP", "Org2MSP");
        String expected = """
                {"block":1,"transaction":1,"transaction_id":"ID","code":"MVCC_READ_CONFLICT",
                "type":"ENDORSER_TRANSACTION","timestamp":"1970-01-02T00:00:00Z","chaincode":"shop","function":"Sell",
                "arguments":[{"value":"apple"},{"value_hex":"00ff80"}],"result":"sold",
                "event":{"name":"Sold","payload_hex":"00ff80"},
                "rwsets":[{"chaincode":"shop","collection":null,
                "reads":[{"key":"apple","version":"7:2"},{"key":"pear","version":null}],
                "range_queries":[{"start":"a","end":"c","exhausted":true,"reads":[{"key":"b","version":"4:0"}]}],
                "writes":[{"key":"apple","value_hex":"00ff80","deleted":false},{"key":"plum","value":"","deleted":true}],
                "metadata_writes":[{"key":"apple","metadata_hex":"121b0a14POLICY120300ff80"}]},
                {"chaincode":"shop","collection":"prices","reads":[{"key_hash":"KEY","version":"3:0"}],"range_queries":[],
                "writes":[{"key_hash":"KEY","value_hash":"VALUE","deleted":false,"purged":false}],"metadata_writes":[]}],
                "malformed":false,"next":"2:0"}
                """;
        assertThat(json.without(List.of("creator", "endorsers", "block_hash", "previous_hash"))
                        .toString())
                .isEqualTo(expected.replace("\n", "")
                        .replace("\"ID\"", '"' + id + '"')
                        .replace("POLICY", Hex.of(copyFromUtf8("VALIDATION_PARAMETER")))
                        .replace("KEY", hash("secret key"))
                        .replace("VALUE", hash("secret value")));
        assertThat(show("1:1", "--json").out()).isEqualTo(run.out());
        CommandRun text = show(id);
        assertThat(text.out().lines())
                .containsSubsequence(
                        "1:1 MVCC_READ_CONFLICT " + id,
                        "  timestamp  1970-01-02T00:00:00Z (the creator's claim)",
                        "  function   Sell",
                        "  argument   0x00ff80",
                        "    read     \"apple\" at 7:2",
                        "      found  \"b\" at 4:0",
                        "    delete   \"plum\"",
                        "  keys of    collection prices of chaincode shop",
                        "    write    sha256:" + hash("secret key") + " = sha256:" + hash("secret value"));
        assertThat(text.out()).contains("creator    Org1MSP CN=User1@").doesNotContain("secret");
        assertThat(text.err()).contains("nobody signs");
    }

    @Test
    void aClientsTextStaysText() {
        ByteString text = copyFromUtf8(HOSTILE);
        String large = HOSTILE.repeat(10_000);
        TransactionDraft draft =
                call(ChaincodeChanges.of(HOSTILE).write(HOSTILE, text).writePrivate(HOSTILE, "k", "v"), text, text);
        draft.channelHeader().setTxId(HOSTILE);
        draft.action().getChaincodeIdBuilder().setName(HOSTILE);
        setEvent(draft, HOSTILE, copyFromUtf8(large));
        ByteString endorser = SerializedIdentity.newBuilder()
                .setMspid(HOSTILE)
                .setIdBytes(text)
                .build()
                .toByteString();
        commit(
                TxValidationCode.BAD_PROPOSAL_TXID,
                draft.submitted(ChaincodeEndorsedAction.newBuilder()
                                .setProposalResponsePayload(draft.response())
                                .addEndorsements(Endorsement.newBuilder().setEndorser(endorser))
                                .build())
                        .toByteString());

        CommandRun export = show("--from=1", "--json");

        assertThat(export.out()).matches("[ -~]+\n");
        assertThat(List.of(
                        "/transaction_id",
                        "/endorsers/0/msp_id",
                        "/chaincode",
                        "/function",
                        "/arguments/0/value",
                        "/event/name",
                        "/rwsets/0/writes/0/key",
                        "/rwsets/0/writes/0/value",
                        "/rwsets/1/collection"))
                .allSatisfy(path -> assertThat(export.json().at(path).asText()).isEqualTo(HOSTILE));
        assertThat(export.json().at("/event/payload").asText()).isEqualTo(large);
        assertThat(show("--from=1").out().lines())
                .allSatisfy(line -> assertThat(line).matches("(1:0| ) [ -~é😀]++"))
                .hasSize(14);
    }

    @Test
    void configurationsAndMalformedTransactionsAreShown() {
        commit(TxValidationCode.VALID, CHANNEL.applicationCapability("V2_0").toByteString());
        TransactionDraft badKeys = call(ChaincodeChanges.of("shop").write("a", "1"));
        badKeys.action().setResults(badKeys.action().getResults().concat(BINARY));
        TransactionDraft badEvent = call(ChaincodeChanges.of("shop"));
        badEvent.action().setEvents(BINARY);
        ByteString noAction = badKeys.submitted(BINARY).toByteString();
        commit(
                TxValidationCode.BAD_PAYLOAD,
                envelope(BINARY),
                envelope(copyFromUtf8("x")),
                noAction,
                endorsed(badKeys),
                endorsed(badEvent));

        List<ObjectNode> lines = show("--from=0", "--json").jsonLines();

        assertThat(lines)
                .map(line -> line.get("type").asText() + " " + line.get("malformed") + " "
                        + line.get("next").asText())
                .containsExactly(
                        "CONFIG false 1:0",
                        "CONFIG false 2:0",
                        "null true 2:1",
                        "null true 2:2",
                        "ENDORSER_TRANSACTION true 2:3",
                        "ENDORSER_TRANSACTION true 2:4",
                        "ENDORSER_TRANSACTION true 3:0");
        assertThat(lines.get(1).get("update_signers").findValuesAsText("msp_id"))
                .containsExactly("Org1MSP", "Org2MSP", "OrdererMSP");
        assertThat(lines.get(5).at("/rwsets/0/writes/0/key").asText()).isEqualTo("a");
        assertThat(show("--to=2").out())
                .contains("2:0 BAD_PAYLOAD (no ID)", "  malformed  ", "  signer     Org2MSP CN=Admin@");
    }

    @Test
    void anIdShowsEveryTransactionOfItsBlockThatClaimsIt() {
        TransactionDraft draft = call(ChaincodeChanges.of("shop"));
        commit(TxValidationCode.BAD_PAYLOAD, draft.submitted(BINARY).toByteString(), put("a"), endorsed(draft));

        assertThat(show(draft.channelHeader().getTxId(), "--json").jsonLines())
                .map(line -> line.get("transaction").asInt())
                .containsExactly(0, 2);
    }

    @Test
    void anExportResumesAtEachLinesNextPosition() {
        commitTwoBlocksOfThree();
        List<ObjectNode> all = show("--from=0", "--json").jsonLines();

        assertThat(all).hasSize(7);
        for (int done = 1; done <= all.size(); done++) {
            CommandRun rest = show("--from=" + all.get(done - 1).get("next").asText(), "--json");
            assertThat(rest.exitCode()).as(rest.err()).isZero();
            assertThat(rest.jsonLines()).isEqualTo(all.subList(done, all.size()));
        }
        assertThat(show("--from=1", "--to=1", "--json").jsonLines()).isEqualTo(all.subList(1, 4));
    }

    @Test
    void aBrokenStreamFailsWithTheCauseAndThePosition() {
        commitTwoBlocksOfThree();
        peer.failingBlock = 2;
        Map<String, Consumer<StreamObserver<DeliverResponse>>> failures = Map.of(
                "the peer has ended the stream",
                StreamObserver::onCompleted,
                "UNAVAILABLE: stopping",
                client -> client.onError(
                        io.grpc.Status.UNAVAILABLE.withDescription("stopping").asException()),
                "was answered with FORBIDDEN",
                client -> client.onNext(
                        DeliverResponse.newBuilder().setStatus(Status.FORBIDDEN).build()),
                "was answered with SUCCESS",
                client -> client.onNext(
                        DeliverResponse.newBuilder().setStatus(Status.SUCCESS).build()),
                "has sent block 1 in place of block 2",
                client -> client.onNext(DeliverResponse.newBuilder()
                        .setBlock(peer.blocks.get(1))
                        .build()));

        failures.forEach((cause, failure) -> {
            peer.failure = failure;
            CommandRun run = show("--from=0", "--json");

            assertThat(run.exitCode()).isEqualTo(1);
            assertThat(run.jsonLines())
                    .as("block 1 waits for the link from block 2")
                    .hasSize(1);
            assertThat(run.err()).contains(cause, "Resume with --from 1:0");
        });
    }

    @Test
    void aFullOutputFailsWithTheFirstTransactionThatItLacks() {
        commitTwoBlocksOfThree();
        StringWriter printed = new StringWriter();
        FilterWriter full = new FilterWriter(printed) {
            @Override
            public void write(char[] text, int start, int length) throws IOException {
                if (new String(text, start, length).startsWith("{\"block\":2,\"transaction\":1,")) {
                    throw new IOException("No space left on device");
                }
                super.write(text, start, length);
            }
        };

        assertThat(Grapevine.run(new PrintWriter(full), words("--from=2", "--json")))
                .isEqualTo(1);

        assertThat(printed.toString())
                .contains("\"transaction\":0,", "stdout is closed or its disk is full", "Resume with --from 2:1")
                .doesNotContain("\"transaction\":2,");
    }

    @Test
    void whatThePeerLacksIsRefused() {
        commitTwoBlocksOfThree();
        commit(TxValidationCode.NOT_VALIDATED, put("a"));

        Map.of(
                        "--to=4", "the peer has no block 4 yet; its newest is 3",
                        "--from=5", "the peer has no block 5 yet",
                        "--from=1:3", "there is no transaction 1:3",
                        "1:3", "there is no transaction 1:3",
                        "--from=3", "the peer has no validation codes for block 3")
                .forEach((argument, cause) -> {
                    CommandRun run = show(argument);

                    assertThat(run.exitCode()).isEqualTo(1);
                    assertThat(run.out()).isEmpty();
                    assertThat(run.err()).startsWith("grapevine: " + cause);
                });
    }

    @Test
    void aWrongSelectionIsWrongUsage() {
        assertThat(List.of(
                        show(),
                        show("id", "--from=1"),
                        show("--from=x"),
                        show("--from=-1"),
                        show("--to=-1"),
                        show("--from=2", "--to=1")))
                .extracting(CommandRun::exitCode)
                .containsOnly(2);
    }
}
