package dev.grapevine.crypto.sign;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.security.interfaces.ECPublicKey;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.math.raw.Mod;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** If the tables cannot be set up, the provider goes on verifying alone. */
class UnusableTablesTest {
    /** This class says whether a busy key gets a table. */
    public static final class BusyKey implements Predicate<ECPublicKey> {
        @Override
        public boolean test(ECPublicKey key) {
            KeyTables.Key counted = new KeyTables(1, 4).of(key);
            return IntStream.range(0, 2 * KeyTables.SIGHTINGS).anyMatch(time -> {
                counted.noteSighting();
                return counted.table() != null;
            });
        }
    }

    /** This loader defines the classes of the package anew, and fails when they ask for one class of Bouncy Castle. */
    private static final class FailingLoader extends ClassLoader {
        private final Class<?> unavailable;
        private final Error failure;

        FailingLoader(Class<?> unavailable, Error failure) {
            super(UnusableTablesTest.class.getClassLoader());
            this.unavailable = unavailable;
            this.failure = failure;
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.equals(unavailable.getName())) {
                throw failure;
            }
            if (!name.startsWith(KeyTables.class.getPackageName())) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
                byte[] code = file.readAllBytes();
                return defineClass(name, code, 0, code.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }

    @TestFactory
    Stream<DynamicTest> aBusyKeyGetsNoTable() {
        return Stream.of(
                        new FailingLoader(CustomNamedCurves.class, new NoClassDefFoundError("the curve is missing")),
                        new FailingLoader(Mod.class, new StackOverflowError("the self-test has no stack left")))
                .map(loader -> DynamicTest.dynamicTest(
                        loader.failure.getMessage(),
                        () -> assertThat(getsTable(loader)).isFalse()));
    }

    @SuppressWarnings("unchecked")
    private static boolean getsTable(ClassLoader loader) throws ReflectiveOperationException {
        Object busy = loader.loadClass(BusyKey.class.getName()).getConstructor().newInstance();
        return ((Predicate<ECPublicKey>) busy)
                .test(CurveKey.of(TableCheck.CURVE.getG()).key());
    }
}
