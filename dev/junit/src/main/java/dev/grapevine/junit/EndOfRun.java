package dev.grapevine.junit;

import java.io.Closeable;
import java.io.IOException;
import org.junit.jupiter.api.extension.ExtensionContext;

/** A task that JUnit runs when it closes the store that has it. JUnit 5.12 and earlier know only the deprecated interface. */
@SuppressWarnings("deprecation")
record EndOfRun(Closeable task) implements AutoCloseable, ExtensionContext.Store.CloseableResource {
    @Override
    public void close() throws IOException {
        task.close();
    }
}
