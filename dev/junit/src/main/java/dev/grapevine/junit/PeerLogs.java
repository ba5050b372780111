package dev.grapevine.junit;

import java.lang.reflect.Method;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the peers' log lines out of a test's output. SLF4J cannot set levels, so this works only with Logback, which Spring Boot uses. */
final class PeerLogs {
    /** The network's own lines say what the peers would warn about. An unconfigured Logback would also print each frame of gRPC. */
    private static final Map<String, String> LEVELS = Map.of("dev.grapevine", "ERROR", "io.grpc.netty.shaded", "WARN");

    private PeerLogs() {}

    /** Sets the levels that the project has not set itself. */
    static void quieten() {
        LEVELS.forEach((name, level) -> setDefault(LoggerFactory.getLogger(name), level));
    }

    private static void setDefault(Logger logger, String level) {
        if (!logger.getClass().getName().equals("ch.qos.logback.classic.Logger")) {
            return;
        }
        try {
            Method getter = logger.getClass().getMethod("getLevel");
            Class<?> levels = getter.getReturnType();
            if (getter.invoke(logger) == null) {
                logger.getClass()
                        .getMethod("setLevel", levels)
                        .invoke(logger, levels.getField(level).get(null));
            }
        } catch (ReflectiveOperationException e) {
            logger.debug("The log level could not be set", e);
        }
    }
}
