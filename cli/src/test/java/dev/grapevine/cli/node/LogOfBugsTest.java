package dev.grapevine.cli.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.grapevine.chaincode.OfflineEndorser;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.endorse.Answer;
import dev.grapevine.ledger.chain.NoStateException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.GetState;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** A bug in an endorsement reaches the log, and a missing state does not. Only this module's tests have a log. */
class LogOfBugsTest {
    private final Logger logger = (Logger) LoggerFactory.getLogger("dev.grapevine.chaincode");
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final OfflineEndorser peer = new OfflineEndorser(1 << 20);
    private final ChaincodeStream shop = peer.deploy("shop", "escc");

    @BeforeEach
    void listen() {
        log.start();
        logger.setLevel(Level.ERROR);
        logger.addAppender(log);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(log);
        logger.setLevel(null);
    }

    @Test
    void aMissingStateIsARefusalWithoutALogLine() {
        peer.stateFault = Optional.of(new NoStateException("it is being rebuilt"));

        assertThat(propose().join().response().getMessage()).isEqualTo("it is being rebuilt; try another peer");
        assertThat(log.list).isEmpty();
    }

    @Test
    void aBugFailsTheCallAndIsLogged() {
        peer.stateFault = Optional.of(new IllegalStateException("a bug"));

        assertThatThrownBy(propose()::join).hasRootCauseMessage("a bug");
        assertThat(loggedCauses()).containsExactly("a bug");
    }

    @Test
    void aBugInAShimRequestIsLogged() {
        CompletableFuture<Answer> answer = propose();
        peer.readFault = Optional.of(new IllegalStateException("a bug"));

        shop.receive(OfflineEndorser.message(
                "shop",
                ChaincodeMessage.Type.GET_STATE,
                GetState.newBuilder().setKey("key").build()));
        peer.work();

        assertThat(answer.join().response().getMessage()).contains("this peer has failed at GET_STATE");
        assertThat(loggedCauses()).containsExactly("a bug");
    }

    private CompletableFuture<Answer> propose() {
        return peer.propose(OfflineEndorser.proposal("shop"));
    }

    private List<String> loggedCauses() {
        return log.list.stream()
                .map(line -> line.getThrowableProxy().getMessage())
                .toList();
    }
}
