package dev.grapevine.interop.differential;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.FileAppender;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/** The file of one seed with its transactions, its steps, the output of the commands, and the log of the peers in this JVM. */
final class Journal implements AutoCloseable {
    private final Path file;
    private final Logger log = (Logger) LoggerFactory.getLogger("dev.grapevine");
    private final FileAppender<ILoggingEvent> appender = new FileAppender<>();

    Journal(Path file) {
        this.file = file;
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(log.getLoggerContext());
        encoder.setPattern("%d{HH:mm:ss.SSS} %logger{0}: %msg%n");
        encoder.start();
        appender.setContext(log.getLoggerContext());
        appender.setEncoder(encoder);
        appender.setFile(file.toString());
        appender.start();
        log.addAppender(appender);
        log.setAdditive(false);
        log.setLevel(Level.INFO);
    }

    void note(String line) {
        LoggerFactory.getLogger(Journal.class).info(line);
    }

    /** Returns the text from the last occurrence of a marker on. */
    String since(String marker) throws IOException {
        String text = Files.readString(file);
        return text.substring(text.lastIndexOf(marker));
    }

    @Override
    public void close() {
        log.setLevel(null);
        log.setAdditive(true);
        log.detachAppender(appender);
        appender.stop();
    }
}
