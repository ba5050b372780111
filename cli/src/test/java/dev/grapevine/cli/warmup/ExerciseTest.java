package dev.grapevine.cli.warmup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

@Tag("system")
@Timeout(120)
class ExerciseTest {
    @TempDir
    private Path folder;

    private static void onThread(String name, Callable<?> task) throws Exception {
        FutureTask<?> result = new FutureTask<>(task);
        new Thread(result, name).start();
        result.get();
    }

    @Test
    void commitsBlocksAndEndorsesProposalsWithoutALogEntryOrAFileLeft() throws Exception {
        Exercise exercise = new Exercise(() -> {});
        Logger project = (Logger) LoggerFactory.getLogger("dev.grapevine");
        Level before = project.getLevel();
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        project.addAppender(log);
        project.setLevel(Level.INFO);
        try {
            onThread("grapevine-warm-up", () -> {
                Muting.begin();
                exercise.run(folder, 2);
                onThread("shared-timer", () -> {
                    project.info("of a shared thread");
                    onThread("grapevine-worker", () -> {
                        project.info("of a real worker");
                        return null;
                    });
                    return null;
                });
                Muting.end();
                project.info("afterwards");
                return null;
            });
        } finally {
            project.setLevel(before);
            project.detachAppender(log);
        }

        assertThat(exercise.blocks()).isEqualTo(5);
        assertThat(exercise.proposals()).isEqualTo(41);
        assertThat(log.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .containsExactly("of a shared thread", "of a real worker", "afterwards");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void takesEverythingDownWhenItIsInterrupted() {
        AtomicReference<Exercise> exercise = new AtomicReference<>();
        exercise.set(new Exercise(() -> {
            if (exercise.get().blocks() == 1) {
                Thread.currentThread().interrupt();
            }
        }));

        assertThatThrownBy(() -> exercise.get().run(folder, 2)).isInstanceOf(Exception.class);

        assertThat(exercise.get().blocks()).isOne();
        assertThat(folder).isEmptyDirectory();
        assertThat(Thread.interrupted()).isFalse();
    }
}
