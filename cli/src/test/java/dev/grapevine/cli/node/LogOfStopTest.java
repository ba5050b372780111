package dev.grapevine.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.grapevine.node.operations.OperationsEndpoint;
import dev.grapevine.node.operations.Pages;
import dev.grapevine.node.operations.Reply;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Probes and scrapes go on while a peer stops, and operators alert on the errors in its log. */
class LogOfStopTest {
    private final CompletableFuture<Thread> serving = new CompletableFuture<>();
    private final List<String> problems = new CopyOnWriteArrayList<>();
    private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            if (event.getLevel().isGreaterOrEqual(Level.WARN)
                    && Thread.currentThread().equals(serving.getNow(null))) {
                problems.add(event.getFormattedMessage());
            }
        }
    };

    @BeforeEach
    void listen() {
        appender.start();
        root.addAppender(appender);
    }

    @AfterEach
    void stopListening() {
        root.detachAppender(appender);
    }

    @Test
    void aResponseThatIsReadyAfterTheStopIsNoError() throws Exception {
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        Pages pages = new Pages();
        pages.add("/slow", (method, body) -> {
            Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> problems.add(failure.toString()));
            serving.complete(Thread.currentThread());
            return reply.join();
        });
        InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        Thread thread;
        try (Socket client = new Socket();
                OperationsEndpoint endpoint = OperationsEndpoint.start(anyPort, Optional.empty(), pages)) {
            client.connect(endpoint.address());
            client.getOutputStream().write("GET /slow HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            thread = serving.get(1, TimeUnit.MINUTES);
        }

        reply.complete(Reply.json(200, "state", "late"));
        TimeUnit.MINUTES.timedJoin(thread, 1);

        assertThat(thread.isAlive()).isFalse();
        assertThat(problems).isEmpty();
    }
}
