package dev.grapevine.orderer;

import static dev.grapevine.orderer.OrdererFixture.CHANNEL;
import static dev.grapevine.orderer.OrdererFixture.CONFIG_UPDATE;
import static dev.grapevine.orderer.OrdererFixture.TRANSACTION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.proto.MspId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Status;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When blocks are cut, in virtual time. */
class OrderingChannelTest {
    @TempDir
    Path folder;

    private final VirtualTime time = new VirtualTime(1);
    private final SigningIdentity client = ModelledCrypto.identity(ModelledRules.ORG, "client");
    private final List<Status> answers = new ArrayList<>();
    private OrderedChain chain;
    private OrderingChannel channel;

    @BeforeEach
    void begin() throws IOException {
        Block genesis = OrdererFixture.genesis(CHANNEL, 3);
        chain = OrderedChain.begin(
                folder.resolve("blocks"), genesis, ModelledRules.read(genesis).value());
        channel = new OrderingChannel(chain, client, time.newNode());
    }

    @Test
    void aBlockIsCutWhenTheFirstTransactionHasWaitedForTheBatchTimeout() {
        order("a");
        time.runFor(Duration.ofMillis(60));
        order("b");
        time.runFor(Duration.ofMillis(39));
        assertThat(answers).isEmpty();

        time.runFor(Duration.ofMillis(1));

        assertThat(answers).containsExactly(Status.SUCCESS, Status.SUCCESS);
        assertThat(chain.block(1).getData().getDataCount()).isEqualTo(2);
    }

    @Test
    void afterABlockThatWasFullTheNextTransactionWaitsItsWholeTime() {
        order("a");
        time.runFor(Duration.ofMillis(90));
        order("b");
        order("c");
        order("d");
        time.runFor(Duration.ofMillis(99));
        assertThat(answers).hasSize(3);

        time.runFor(Duration.ofMillis(1));

        assertThat(answers).hasSize(4);
    }

    @Test
    void anIdleChannelMakesNoBlocks() {
        order("a");
        time.runFor(Duration.ofMinutes(10));

        assertThat(chain.height()).isEqualTo(2);
        assertThat(time.step()).as("no timer is left").isFalse();
    }

    @Test
    void aTransactionIsJudgedByTheConfigurationBeforeIt() {
        order("x".repeat(1000));
        order(client, CONFIG_UPDATE, "3");

        order("a");
        order(ModelledCrypto.identity(new MspId("StrangerMSP"), "stranger"), TRANSACTION, "x");
        time.runFor(Duration.ofSeconds(1));

        assertThat(answers).containsExactly(Status.SUCCESS, Status.SUCCESS, Status.FORBIDDEN, Status.SUCCESS);
    }

    @Test
    void whatWaitsForABlockIsAnsweredWhenTheOrdererStops() {
        order("a");

        channel.close();
        order("b");

        assertThat(answers).containsExactly(Status.SERVICE_UNAVAILABLE, Status.SERVICE_UNAVAILABLE);
    }

    @Test
    void transactionsAreRefusedWhileTheDiskFailsAndOrderedOnceItWorksAgain() throws IOException {
        Files.delete(folder.resolve("blocks/0.block"));
        Files.delete(folder.resolve("blocks"));

        order("a");
        time.runFor(Duration.ofSeconds(1));
        Files.createDirectory(folder.resolve("blocks"));
        order("b");
        time.runFor(Duration.ofSeconds(1));

        assertThat(answers).containsExactly(Status.SERVICE_UNAVAILABLE, Status.SUCCESS);
        assertThat(chain.height()).isEqualTo(2);
    }

    @Test
    void aHeldBlockAcknowledgesAtOnceAndOutlastsTheBatchLimits() {
        order("earlier");
        channel.hold();
        List.of("a", "b", "c", "d").forEach(this::order);
        time.runFor(Duration.ofMinutes(1));
        assertThat(answers).hasSize(5).containsOnly(Status.SUCCESS);
        assertThat(chain.height()).isEqualTo(2);

        channel.release();

        assertThat(chain.block(2).getData().getDataCount()).isEqualTo(4);
    }

    @Test
    void aHeldBlockTakesNoConfigurationAndIsNotWrittenEmpty() {
        channel.hold();
        order(client, CONFIG_UPDATE, "3");
        assertThatThrownBy(channel::hold).hasMessageContaining("already held back");

        channel.release();

        assertThat(answers).containsExactly(Status.SERVICE_UNAVAILABLE);
        assertThat(chain.height()).isEqualTo(1);
    }

    private void order(String content) {
        order(client, TRANSACTION, content);
    }

    private void order(SigningIdentity sender, int type, String content) {
        Envelope envelope = OrdererFixture.envelope(CHANNEL, type, sender, content);
        channel.order(Submission.read(envelope).value(), answer -> answers.add(answer.getStatus()));
    }
}
