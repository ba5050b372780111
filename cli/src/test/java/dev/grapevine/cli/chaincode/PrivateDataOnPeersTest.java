package dev.grapevine.cli.chaincode;

import static dev.grapevine.cli.chaincode.ChaincodeNetwork.CHANNEL;
import static dev.grapevine.node.Await.eventually;
import static dev.grapevine.proto.health.Provoked.assertRaised;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.PrivateDataKeys;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.cli.client.TlsFiles;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.ledger.access.LatePrivateData;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.TransactionDraft;
import dev.grapevine.node.server.Ports;
import dev.grapevine.peer.SendCriteria;
import dev.grapevine.proto.health.Provokes;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.gateway.GatewayGrpc;
import org.hyperledger.fabric.protos.gateway.SubmitRequest;
import org.hyperledger.fabric.protos.gateway.SubmitResponse;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVWrite;
import org.hyperledger.fabric.protos.orderer.SeekInfo;
import org.hyperledger.fabric.protos.peer.BlockAndPrivateData;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;
import org.hyperledger.fabric.protos.peer.DeliverGrpc;
import org.hyperledger.fabric.protos.peer.DeliverResponse;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;
import org.hyperledger.fabric.protos.peer.Response;
import org.hyperledger.fabric.protos.peer.SignedProposal;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Private data on running peers. The collection {@code ours} is of Org1 and is pushed to nobody. Every private key and value begins with a
 * mark, for which the last test searches all that the peers have written and said.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("system")
class PrivateDataOnPeersTest {
    private static final String MARK = "c0nf1dent1al";
    private static final String NOT_AVAILABLE = "private data matching public hash version is not available";

    @AutoClose
    private static Disclosures disclosures;

    @TempDir
    static Path folder;

    @AutoClose
    private static ChaincodeNetwork network;

    private static ScriptedChaincode vault;

    private static ChaincodeNetwork.Peer endorser;
    private static ChaincodeNetwork.Peer member;
    private static ChaincodeNetwork.Peer outsider;

    @BeforeAll
    static void start(@TempDir Path files) throws IOException {
        disclosures = new Disclosures();
        network = new ChaincodeNetwork(folder);
        endorser = network.org1;
        member = network.strict;
        outsider = network.org2;
        Path collections = Files.writeString(files.resolve("collections.json"), """
            [{"name": "ours", "policy": "OR('Org1MSP.member')", "requiredPeerCount": 0, "maxPeerCount": 0, "memberOnlyRead": true}]
            """);
        int port = Ports.free();
        vault = new ScriptedChaincode(
                network.deploy("vault", port, "--policy=OR('Org1MSP.peer')", "--collections=" + collections), port);
    }

    @AfterAll
    static void stop() throws InterruptedException {
        vault.close();
    }

    private static void invoke(String function, String key) {
        CommandRun run = endorser.run(
                "invoke",
                "-n",
                "vault",
                "--transient=key=" + MARK + key,
                "--transient=value=" + MARK + " of " + key,
                function,
                "ours");
        assertThat(run.exitCode()).as(run.err()).isZero();
        network.settle();
    }

    /** Runs a command at a peer, as the administrator of an organisation. */
    private static CommandRun run(int organisation, ChaincodeNetwork.Peer peer, String... words) {
        MemberFiles admin = network.material.user(organisation, "Admin");
        return CommandRun.of(Stream.concat(
                        Stream.of(words),
                        Stream.of(
                                "-c",
                                CHANNEL.name(),
                                "--peer=" + peer.address,
                                "--msp-dir=" + admin.msp(),
                                "--tls-cert=" + admin.tls().resolve("client.crt"),
                                "--tls-key=" + admin.tls().resolve("client.key"),
                                "--msp-id=" + admin.mspId(),
                                "--tls-ca=" + peer.files().resolve("tls/ca.crt")))
                .toArray(String[]::new));
    }

    private static CommandRun get(int organisation, ChaincodeNetwork.Peer peer, String key) {
        return run(organisation, peer, "ledger", "get", "-n", "vault", "--collection", "ours", MARK + key);
    }

    private static CommandRun list(ChaincodeNetwork.Peer peer) {
        return run(1, peer, "ledger", "list", "-n", "vault", "--collection", "ours");
    }

    private static CompletableFuture<BlockAndPrivateData> deliver(
            ChaincodeNetwork.Peer client, ChaincodeNetwork.Peer peer, long block) {
        Connection connection = Connection.open(
                peer.address,
                client.admin(),
                new TlsFiles(
                        peer.files().resolve("tls/ca.crt"),
                        client.files().resolve("tls/server.crt"),
                        client.files().resolve("tls/server.key")));
        CompletableFuture<BlockAndPrivateData> first = new CompletableFuture<>();
        SeekInfo.Builder seek = SeekInfo.newBuilder();
        seek.getStartBuilder().getSpecifiedBuilder().setNumber(block);
        seek.getStopBuilder().getSpecifiedBuilder().setNumber(block);
        DeliverGrpc.newStub(connection.channel())
                .deliverWithPrivateData(new StreamObserver<>() {
                    @Override
                    public void onNext(DeliverResponse response) {
                        if (response.hasStatus()) {
                            first.completeExceptionally(new IllegalStateException(
                                    response.getStatus().name()));
                        }
                        first.complete(response.getBlockAndPrivateData());
                    }

                    @Override
                    public void onError(Throwable failure) {
                        first.completeExceptionally(failure);
                    }

                    @Override
                    public void onCompleted() {
                        first.completeExceptionally(new AssertionError("no block"));
                    }
                })
                .onNext(connection.envelope(
                        HeaderType.DELIVER_SEEK_INFO,
                        CHANNEL.name(),
                        seek.build().toByteString()));
        return first.orTimeout(1, TimeUnit.MINUTES).whenCompleteAsync((response, failure) -> connection.close());
    }

    private static void restart(ChaincodeNetwork.Peer peer, Map<String, ?> config) {
        peer.running.close();
        peer.privateData = config;
        peer.start();
        eventually(() -> assertThat(peer.running.peers(CHANNEL).join()).hasSize(2));
    }

    @Test
    @Order(1)
    @Tag("private-data-clients")
    void aMemberFetchesWhatNobodyPushedAndGivesItToClientsOfMembersOnly() {
        invoke("hide", "a");
        long block = member.height() - 1;

        assertThat(deliver(member, member, block).join().getPrivateDataMapMap()).containsOnlyKeys(0L);
        assertThat(deliver(outsider, member, block).join())
                .matches(BlockAndPrivateData::hasBlock)
                .matches(response -> response.getPrivateDataMapCount() == 0);
        assertThat(get(1, member, "a").out().strip()).isEqualTo(MARK + " of a");
        assertThat(run(1, member, "ledger", "list", "-n", "vault", "--collection", "ours")
                        .out()
                        .strip())
                .isEqualTo(MARK + "a\t" + MARK + " of a");
        assertThat(get(2, member, "a").err()).contains("only members of collection 'ours'");
        assertThat(run(1, member, "ledger", "list", "-n", "vault", "--collection", "other")
                        .err())
                .contains("has no collection 'other'");
        disclosures.said.add(member.running
                .ledger(CHANNEL)
                .rangePrivate("vault", "ours", "", "", 10)
                .join()
                .toString());
    }

    @Test
    @Order(2)
    @Tag("private-data-switched-off")
    void aNodeThatHasItSwitchedOffNeitherAsksNorDeliversAndCatchesUpWhenItIsOn() throws IOException {
        restart(
                member,
                Map.of(
                        PrivateDataKeys.ENABLED.name(),
                        false,
                        PrivateDataKeys.TRANSIENTSTORE_MAX_BLOCK_RETENTION.name(),
                        20_000));
        invoke("hide", "b");

        assertThatThrownBy(() -> deliver(member, member, 1).join()).hasMessageContaining("private data is disabled");
        assertThat(run(1, member, "ledger", "missing").err()).contains("peer.gossip.pvtData.enabled");
        assertThat(get(1, member, "b").err()).contains(NOT_AVAILABLE);
        assertThat(list(member).err()).contains(NOT_AVAILABLE);
        JsonNode unused = endorser.deploy("other", Ports.free());
        network.settle();
        CommandRun chaincodes = run(1, member, "chaincode", "list");
        assertThat(chaincodes.out()).contains("vault");
        assertThat(chaincodes.err()).as("for the approval that it lacks").contains(NOT_AVAILABLE);

        restart(member, Map.of());
        eventually(() -> assertThat(get(1, member, "b").out()).contains(" of b"));
        eventually(
                () -> assertThat(run(1, member, "chaincode", "list").exitCode()).isZero());
    }

    @Test
    @Tag("private-data-clients")
    @Provokes("private_reads_refused")
    @Order(3)
    void aSetThatNobodyHasIsReportedAndThoseWhoWaitForItAreToldWhenItComes() throws Exception {
        restart(member, Map.of(PrivateDataKeys.PULL_RETRY_THRESHOLD.name(), Duration.ofSeconds(2)));
        KVRWSet set = KVRWSet.newBuilder()
                .addWrites(KVWrite.newBuilder().setKey(MARK + "c").setValue(ByteString.copyFromUtf8(MARK + " of c")))
                .build();
        String id = order(set);
        long block = member.height() - 1;
        CompletableFuture<BlockAndPrivateData> patient = deliver(endorser, endorser, block);
        CompletableFuture<LatePrivateData> late = new CompletableFuture<>();
        Runnable stop = member.running.ledger(CHANNEL).onLatePrivateData(ForkJoinPool.commonPool(), late::complete);

        assertThatThrownBy(() -> deliver(member, member, block).join()).hasMessageContaining("SERVICE_UNAVAILABLE");
        assertThat(list(member)).matches(run -> run.exitCode() == 1 && run.err().contains(NOT_AVAILABLE));
        eventually(() -> assertRaised(
                "private_reads_refused", member.running.findings().join(), "collection ours of vault", block + ":0"));
        CommandRun missing = run(1, member, "ledger", "missing");
        assertThat(missing.exitCode()).isEqualTo(1);
        assertThat(missing.out())
                .contains("collection ours of vault: 1 missing", block + ":0\tvault/ours", endorser.address + ": ");
        eventually(() -> assertThat(member.meters.scrape())
                .contains("privdata_missing{chaincode=\"vault\",channel=\"lab\",collection=\"ours\"} 1"));
        assertThat(disclosures.page(member, "/network")).contains("\"collection\":\"ours\",\"sets\":1");
        assertThatThrownBy(() -> member.running
                        .ledger(CHANNEL)
                        .getPrivate("vault", "ours", MARK + "c")
                        .join())
                .hasMessageContaining(NOT_AVAILABLE)
                .satisfies(failure -> disclosures.said.add(failure.toString()));

        assertThat(run(1, member, "ledger", "missing", "--accept-loss", "-n", "vault", "--collection", "other")
                        .err())
                .contains("has no collection 'other'");
        assertThat(run(2, member, "ledger", "missing", "--accept-loss").exitCode())
                .isEqualTo(1);
        assertThat(run(1, member, "ledger", "missing", "--accept-loss").out()).contains("collection ours of vault");
        assertThat(run(1, member, "ledger", "missing"))
                .matches(run -> run.exitCode() == 0 && run.out().contains("1 missing; the loss of 1 is accepted"));
        assertThat(list(member).out()).contains(" of a", " of b").doesNotContain(" of c");
        assertThat(deliver(member, member, block).join().getPrivateDataMapMap()).isEmpty();
        eventually(() -> assertThat(member.running.findings().join())
                .noneMatch(finding -> finding.name().equals("private_reads_refused")));

        push(id, set);
        assertThat(run(1, member, "ledger", "reconcile").exitCode()).isZero();

        assertThat(late.get(1, TimeUnit.MINUTES).keys()).containsExactly(MARK + "c");
        assertThat(patient.join().getPrivateDataMapMap()).containsOnlyKeys(0L);
        assertThat(deliver(member, member, block).join().getPrivateDataMapMap()).containsOnlyKeys(0L);
        assertThat(run(1, member, "ledger", "missing").exitCode()).isZero();
        stop.run();
        disclosures.said.addAll(List.of(missing.out(), late.join().toString()));
    }

    /** Has a transaction ordered whose set no peer has seen; returns its id. */
    private static String order(KVRWSet set) {
        TransactionDraft draft = new TransactionDraft(
                CHANNEL,
                "vault",
                endorser.admin(),
                ByteString.copyFromUtf8("a nonce"),
                ChaincodeChanges.together(ChaincodeChanges.of("vault").writePrivate("ours", set)));
        Envelope transaction = draft.endorsedBy(List.of(endorser.member().identity()));
        try (Connection connection = endorser.connect()) {
            SubmitResponse unused = GatewayGrpc.newBlockingStub(connection.channel())
                    .submit(SubmitRequest.newBuilder()
                            .setChannelId(CHANNEL.name())
                            .setPreparedTransaction(transaction)
                            .build());
        }
        String id = draft.channelHeader().getTxId();
        assertThat(endorser.running
                        .ledger(CHANNEL)
                        .committed(id)
                        .orTimeout(1, TimeUnit.MINUTES)
                        .join()
                        .code())
                .isEqualTo(TxValidationCode.VALID);
        network.settle();
        return id;
    }

    /** The member pushes a set to both other peers; the outsider must refuse it. */
    private static void push(String transaction, KVRWSet set) {
        GossipMessage.Builder message = GossipMessage.newBuilder()
                .setNonce(1)
                .setChannel(CHANNEL.bytes())
                .setTag(GossipMessage.Tag.CHAN_ONLY);
        message.getPrivateDataBuilder()
                .getPayloadBuilder()
                .setTxId(transaction)
                .setNamespace("vault")
                .setCollectionName("ours")
                .setPrivateRwset(set.toByteString());
        Collection<String> answers = member.running
                .send(message.build(), new SendCriteria(CHANNEL, 2, 2, Duration.ofMinutes(1), peer -> true))
                .join()
                .values();
        assertThat(answers).anyMatch(answer -> answer.contains("not in collection"));
        disclosures.said.addAll(answers);
    }

    @Test
    @Provokes("transient_store_full")
    @Order(4)
    void aFullTransientStoreRefusesPushesUntilAnAdministratorMakesRoom() {
        restart(member, Map.of(PrivateDataKeys.TRANSIENTSTORE_MAX_SIZE.name(), 2048));
        eventually(() -> {
            assertThat(endorseOnly().getStatus()).isEqualTo(200);
            assertRaised("transient_store_full", member.running.findings().join(), "has used up its quota");
        });
        CommandRun listed = run(1, member, "ledger", "uncommitted");
        assertThat(listed.out()).contains(": 1, with 1024 bytes", "\tvault/_implicit_org_Org1MSP\t");
        assertThat(run(1, member, "ledger", "uncommitted", "--drop").exitCode()).isEqualTo(2);
        assertThat(run(2, member, "ledger", "uncommitted", "--drop", "--older-than=0s")
                        .exitCode())
                .isEqualTo(1);

        assertThat(run(1, member, "ledger", "uncommitted", "--drop", "--older-than=0s")
                        .out())
                .contains("dropped write sets of lab: 1");
        assertThat(endorseOnly().getStatus()).isEqualTo(200);
        eventually(
                () -> assertThat(run(1, member, "ledger", "uncommitted").out()).contains(": 1, with 1024 bytes"));
        restart(member, Map.of());
        disclosures.said.add(listed.out());
    }

    private static Response endorseOnly() {
        try (Connection connection = endorser.connect()) {
            ChaincodeInput input = GatewayClient.Call.of("vault", List.of("hide", "_implicit_org_Org1MSP"))
                    .input();
            ByteString secret = ByteString.copyFromUtf8("never submitted");
            SignedProposal proposal = new GatewayClient(connection, CHANNEL.name())
                    .propose(new GatewayClient.Call("vault", input, Map.of("key", secret, "value", secret)))
                    .signed();
            return EndorserGrpc.newBlockingStub(connection.channel())
                    .processProposal(proposal)
                    .getResponse();
        }
    }

    @Test
    @Order(5)
    void nothingButTheLedgersOfMembersHasAKeyOrAValueAndNoFileHasAPurgedOne() throws Exception {
        invoke("purge", "a");
        assertThat(run(1, member, "snapshot", "request").exitCode()).isZero();
        eventually(() -> assertThat(run(1, member, "snapshot", "list").out()).contains("no requests"));
        for (ChaincodeNetwork.Peer peer : List.of(endorser, member, outsider)) {
            for (String path : List.of("/network", "/metrics", "/healthz")) {
                disclosures.page(peer, path);
            }
            restart(peer, Map.of());
        }

        eventually(() -> assertThat(Disclosures.filesWith(folder, MARK + "a", MARK + " of a"))
                .isEmpty());
        assertThat(Disclosures.filesWith(folder, MARK))
                .extracting(file -> folder.relativize(file.getParent()).toString())
                .containsOnly("peer10/ledgers/lab/chain", "peer11/ledgers/lab/chain");
        assertThat(member.storage().resolve("snapshots/completed/lab")).isNotEmptyDirectory();
        assertThat(disclosures.said)
                .anyMatch(line -> line.matches("Purging private data from private data storage channel=lab"
                        + " chaincode=\\S+ collection=\\S+ keyHash=\\p{XDigit}{64} blockNum=\\d+ tranNum=0"))
                .anyMatch(line ->
                        line.startsWith("Purged private data from private data storage channel=lab numKeysPurged=1 "))
                .noneMatch(line -> line.contains(MARK));
    }
}
