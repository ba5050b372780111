package dev.grapevine.cli.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.cli.CommandRun;
import dev.grapevine.proto.admin.ChannelAgreement;
import dev.grapevine.proto.admin.OrganisationAgreement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("system")
class NodeCommandsTest extends FakeNodeFixture {
    @TempDir
    private Path dir;

    @Test
    void joinsAChannel() throws IOException {
        Path block = Files.write(dir.resolve("lab.block"), FakeEndorser.BLOCK.toByteArray());

        CommandRun run = run("channel", "join", "-b", block.toString());

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.out()).contains(node.address() + " has joined");
        assertThat(node.calls).containsExactly("JoinChain");
    }

    @Test
    void joinsAChannelWithASnapshot() {
        assertThat(run("channel", "join", "--snapshot", "/snapshots/7").out()).contains(node.address() + " has joined");
        assertThat(run("channel", "join", "--snapshot", "/damaged").err()).contains("its log says why");
        assertThat(run("channel", "join").err()).contains("-b=BLOCK", "--snapshot=DIR");
    }

    @Test
    void usesSharedMaps() {
        assertThat(run("data", "list", "routes").out()).isEqualTo("no value" + System.lineSeparator());
        assertThat(run("data", "put", "routes", "billing", "10.0.0.1:80", "--time-to-live", "60")
                        .out())
                .isEqualTo("billing  10.0.0.1:80" + System.lineSeparator());
        assertThat(run("data", "get", "routes", "billing", "--organisation", "--json")
                        .json()
                        .at("/values/billing")
                        .asText())
                .isEqualTo("10.0.0.1:80");
        run("data", "delete", "routes", "billing");

        assertThat(run("data", "list", "routes").out()).startsWith("no value");
        assertThat(node.calls)
                .startsWith("everybody routes 0", "everybody routes 60000", "organisation/Org1MSP routes 0");
    }

    @Test
    void asksForSnapshots() {
        run("snapshot", "request", "-c", "lab", "-b", "70");
        run("snapshot", "request", "-c", "lab");
        run("snapshot", "cancel", "-c", "lab", "-b", "70");

        assertThat(node.calls).containsExactly("snapshot lab 70", "snapshot lab 0", "no snapshot lab 70");
        assertThat(run("snapshot", "list", "-c", "lab").out()).isEqualTo("70" + System.lineSeparator());
        assertThat(run("snapshot", "list", "-c", "lab", "--json")
                        .json()
                        .at("/pending/0")
                        .asLong())
                .isEqualTo(70);
    }

    @Test
    void aRefusalIsExitCodeOneWithTheNodesReason() throws IOException {
        Block other = FakeEndorser.BLOCK.toBuilder()
                .setHeader(BlockHeader.newBuilder().setNumber(7))
                .build();
        Path block = Files.write(dir.resolve("other.block"), other.toByteArray());

        CommandRun run = run("channel", "join", "-b", block.toString());

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("the node refused: another block");
        assertThat(run.out()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "peer:\n  address: localhost:7051\n", "\n\003\b"})
    void whatIsNoBlockIsNotSentToANode(String content) throws IOException {
        Path file = Files.writeString(dir.resolve("org1.yaml"), content);

        CommandRun run = run("channel", "join", "-b", file.toString());

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains(file + " is not a complete block", "channel fetch");
        assertThat(node.calls).isEmpty();
    }

    @Test
    void listsChannels() {
        assertThat(run("channel", "list").out()).isEqualTo("lab" + System.lineSeparator());
        assertThat(run("channel", "list", "--json").json().at("/channels/0").asText())
                .isEqualTo("lab");
    }

    @Test
    void showsHeightAndHashes() {
        assertThat(run("channel", "info", "-c", "lab").out()).contains("height         7", "current hash   0a");
        assertThat(run("channel", "info", "-c", "lab", "--json")
                        .json()
                        .get("height")
                        .asLong())
                .isEqualTo(7);
    }

    @Test
    void fetchesBlocksIntoFiles() throws IOException {
        Map<String, Long> numbers = Map.of("oldest", 0L, "5", 5L, "newest", 6L, "config", 6L);
        for (String which : numbers.keySet()) {
            Path file = dir.resolve(which);

            CommandRun run = run("channel", "fetch", which, file.toString(), "-c", "lab", "--json");

            assertThat(run.exitCode()).as(run.err()).isZero();
            assertThat(run.json().get("number").asLong()).isEqualTo(numbers.get(which));
            assertThat(Block.parseFrom(Files.readAllBytes(file)).getHeader().getNumber())
                    .isEqualTo(numbers.get(which));
        }
        assertThat(run("channel", "fetch", "middle", dir.resolve("x").toString(), "-c", "lab")
                        .err())
                .contains("give a number, oldest, newest or config");
    }

    @Test
    void leavesAChannel() {
        assertThat(run("channel", "leave", "-c", "lab").exitCode()).isZero();
        CommandRun refused = run("channel", "leave", "-c", "other");

        assertThat(node.calls).containsExactly("leave lab", "leave other");
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.err()).contains("not in channel other");
    }

    @Test
    void readsKeysAndTheirHistory() {
        String line = System.lineSeparator();

        assertThat(run("ledger", "get", "-c", "lab", "-n", "assets", "a1").out())
                .isEqualTo("blue" + line);
        assertThat(run("ledger", "list", "-c", "lab", "-n", "assets").out())
                .isEqualTo("a1\tblue" + line + "a2\tblue" + line);
        CommandRun history = run("ledger", "history", "-c", "lab", "-n", "assets", "a1", "--json");
        assertThat(history.json().get("block").asLong()).isEqualTo(4);
        assertThat(run("ledger", "history", "-c", "lab", "-n", "assets", "large")
                        .out()
                        .lines())
                .map(change -> change.split("\t", -1)[1])
                .containsExactly("9:0", "4:0");
        CommandRun missing = run("ledger", "get", "-c", "lab", "-n", "assets", "a3");
        assertThat(missing.exitCode()).isEqualTo(1);
        assertThat(missing.err()).contains("there is no key 'a3'");
    }

    @Test
    void findsTheFirstBlockThatTwoPeersHaveJudgedDifferently() throws IOException {
        try (FakeNode other = new FakeNode()) {
            CommandRun equal = run("ledger", "compare", "-c", "lab", "--with", other.address());
            assertThat(equal.exitCode()).isZero();
            assertThat(equal.out()).contains("the state was not compared");
            other.differentFrom = 3;

            CommandRun run = run("ledger", "compare", "-c", "lab", "--with", other.address(), "--json");

            assertThat(run.exitCode()).isEqualTo(1);
            assertThat(run.json().get("first_difference").asLong()).isEqualTo(3);
            assertThat(run.json().at("/differences/0").asText())
                    .contains("transaction 0 is VALID", "MVCC_READ_CONFLICT");
        }
    }

    @Test
    void comparesTheCodesOfEveryBlockIfALedgerHasNoCommitHashes() throws IOException {
        try (FakeNode other = new FakeNode()) {
            other.commitHashes = false;
            CommandRun equal = run("ledger", "compare", "-c", "lab", "--with", other.address());
            assertThat(equal.exitCode()).as(equal.err()).isZero();
            assertThat(equal.out()).contains("equal validation codes in blocks 0 to 6; the writes were not compared");
            other.differentAt = 2;

            CommandRun run = run("ledger", "compare", "-c", "lab", "--with", other.address(), "--json");

            assertThat(run.exitCode()).isEqualTo(1);
            assertThat(run.json().get("compared").asText()).isEqualTo("validation_codes");
            assertThat(run.json().get("first_difference").asLong()).isEqualTo(2);
            assertThat(run("ledger", "compare", "-c", "lab", "--with", other.address(), "--codes-from", "3")
                            .out())
                    .contains("equal validation codes in blocks 3 to 6");
        }
    }

    @Test
    void refusesToCompareBlocksThatAreNotValidatedOrDoNotExist() throws IOException {
        try (FakeNode other = new FakeNode()) {
            other.validatedHeight = 4;

            assertThat(run("ledger", "compare", "-c", "lab", "--with", other.address())
                            .err())
                    .contains(other.address() + " has no validation codes for block 6");
            assertThat(run("ledger", "compare", "-c", "lab", "--with", other.address(), "--codes-from", "7")
                            .err())
                    .contains("--codes-from 7 is beyond block 6");
        }
    }

    @Test
    void showsWhichOrganisationsAgree() {
        node.agreement = ChannelAgreement.newBuilder()
                .addOrganisations(
                        OrganisationAgreement.newBuilder().setMspId("Org1MSP").setDescription("is not compared yet"))
                .addOrganisations(OrganisationAgreement.newBuilder()
                        .setMspId("Org2MSP")
                        .setResult(OrganisationAgreement.Result.SAME_COMMIT_HASH)
                        .setBlock(6)
                        .setDescription("agrees up to block 6"))
                .build();

        assertThat(run("channel", "info", "-c", "lab").out())
                .contains("other peers    Org1MSP is not compared yet", "               Org2MSP agrees up to block 6")
                .doesNotContain("FORKED");
        CommandRun run = run("channel", "info", "-c", "lab", "--json");
        assertThat(run.json().at("/agreement/0").has("block")).isFalse();
        assertThat(run.json().at("/agreement/1/result").asText()).isEqualTo("SAME_COMMIT_HASH");
        assertThat(run.json().at("/agreement/1/block").asLong()).isEqualTo(6);
    }

    @Test
    void comparesOnlyTheBlocksBehindASnapshot() throws IOException {
        try (FakeNode other = new FakeNode()) {
            other.first = 5;
            assertThat(run("ledger", "compare", "-c", "lab", "--with", other.address(), "--json")
                            .json()
                            .get("blocks")
                            .asLong())
                    .isEqualTo(2);
            other.differentFrom = 3;

            CommandRun run = run("ledger", "compare", "-c", "lab", "--with", other.address());

            assertThat(run.exitCode()).isEqualTo(1);
            assertThat(run.out()).contains("block 5, the first that both have, and perhaps before");
        }
    }

    @Test
    @Tag("full")
    void submitsMoreThanFitsIntoOneWindow() {
        CommandRun run = submit("--count", "1000", "--bytes", "2000", "--json");

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.json().get("accepted").asLong()).isEqualTo(1000);
    }

    @Test
    @Tag("full")
    void submitsAsManyAsABlockTakesBeforeAnyIsAnswered() {
        node.batch = 2500;

        CommandRun run = submit("--count", "5000", "--bytes", "10");

        assertThat(run.exitCode()).as(run.err()).isZero();
    }

    @Test
    @Tag("full")
    void stopsSubmittingWhenItIsRefused() {
        node.acceptedEnvelopes = 300;

        CommandRun run = submit("--count", "1000");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("accepted 300 envelopes, then: refused with FORBIDDEN: enough");
    }

    @Test
    void nobodyThereIsAFailureWithTheAddress() {
        String address = node.address();
        node.close();

        CommandRun run = run("channel", "list");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("nobody listens at " + address);
    }

    private CommandRun submit(String... options) {
        List<String> arguments = new ArrayList<>(List.of("submit", "-c", "lab", "-o", node.address()));
        arguments.addAll(List.of(options));
        return asAdmin(arguments);
    }
}
