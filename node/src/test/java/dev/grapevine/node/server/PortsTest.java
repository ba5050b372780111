package dev.grapevine.node.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

class PortsTest {
    /** A second copy of the class begins at the same port as the first, and shares nothing with it but the machine, like another process. */
    @Test
    void twoUsersGetNoPortTwiceAlthoughNobodyListensOnIt() throws Exception {
        try (URLClassLoader one = copy();
                URLClassLoader other = copy()) {
            Set<Object> ports = new HashSet<>();
            for (int round = 0; round < 60; round++) {
                ports.add(free(one));
                ports.add(free(other));
            }

            assertThat(ports).hasSize(120);
        }
    }

    private static URLClassLoader copy() {
        return new URLClassLoader(
                new URL[] {sourceOf(Ports.class), sourceOf(Logger.class)}, ClassLoader.getPlatformClassLoader());
    }

    private static URL sourceOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }

    private static Object free(ClassLoader user) throws ReflectiveOperationException {
        return user.loadClass(Ports.class.getName()).getMethod("free").invoke(null);
    }
}
