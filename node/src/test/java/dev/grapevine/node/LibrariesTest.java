package dev.grapevine.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.grapevine.proto.MspId;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes in programs whose libraries are too old: they lack a class that newer versions have. */
class LibrariesTest {
    private static final class Program extends URLClassLoader {
        private final String lacking;

        Program(String lacking) {
            super(
                    Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                            .map(Program::url)
                            .toArray(URL[]::new),
                    ClassLoader.getPlatformClassLoader());
            this.lacking = lacking;
        }

        private static URL url(String file) {
            try {
                return Path.of(file).toUri().toURL();
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            if (name.startsWith(lacking)) {
                throw new ClassNotFoundException(name);
            }
            return super.findClass(name);
        }
    }

    @TempDir
    private Path folder;

    /** What a program gets that makes the options of a node. */
    private Throwable conflictInOptions(Program program) throws Exception {
        TestOrganisation org1 = TestOrganisation.peers("Org1", 1, folder);
        Path msp = org1.folder(org1.material().nodes().get(0)).resolve("msp");
        Class<?> mspId = program.loadClass(MspId.class.getName());
        Object organisation = mspId.getConstructor(String.class).newInstance("Org1MSP");
        return catchThrowable(() -> program.loadClass(NodeOptions.class.getName())
                        .getMethod("embedded", Path.class, mspId, String.class, Path.class)
                        .invoke(null, msp, organisation, "localhost:7051", folder))
                .getCause();
    }

    @Test
    void anOldProtobufIsNamedWhenTheOptionsOfANodeAreMade() throws Exception {
        try (Program program = new Program("com.google.protobuf.RuntimeVersion")) {
            assertThat(conflictInOptions(program))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContainingAll("has protobuf-java-", "needs protobuf-java 4.28.2", "grapevine-bom");
        }
    }

    @Test
    void anOldProtobufIsNamedWhenTheThreadsOfANodeAreMade() throws Exception {
        try (Program program = new Program("com.google.protobuf.RuntimeVersion")) {
            Class<?> resources = program.loadClass(NodeResources.class.getName());

            assertThat(catchThrowable(() -> resources.getMethod("create").invoke(null)))
                    .cause()
                    .hasMessageContainingAll("needs protobuf-java", "grapevine-bom");
        }
    }

    @Test
    void anOldBouncyCastleIsNamedWhenTheOptionsOfANodeAreMade() throws Exception {
        try (Program program = new Program("org.bouncycastle.asn1.x509.")) {
            assertThat(conflictInOptions(program))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContainingAll("has bcprov-", ", bcpkix-", "needs Bouncy Castle 1.74", "grapevine-bom");
        }
    }

    @Test
    void anOldGrpcIsNamedWhenTheThreadsOfANodeAreMade() throws Exception {
        try (Program program = new Program("io.grpc.StatusOr")) {
            Class<?> resources = program.loadClass(NodeResources.class.getName());

            Throwable conflict =
                    catchThrowable(() -> resources.getMethod("create").invoke(null));

            assertThat(conflict.getCause())
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContainingAll(
                            "has grpc-api-", ", grpc-netty-shaded-", "needs gRPC 1.69.0", "grapevine-bom");
        }
    }

    @Test
    void otherOldLibrariesAreNamedByTheirJars() {
        assertThat(OldLibraries.find(name -> "jar:nested:/app.jar/!BOOT-INF/lib/guava-31.1-jre.jar!/" + name))
                .containsExactly("library=guava version=31.1 minimum=32.0.1");
        assertThat(OldLibraries.find(name -> "jar:file:/lib/rocksdbjni-9.7.3.jar!/" + name))
                .containsExactly("library=rocksdbjni version=9.7.3 minimum=11.8.1");
        assertThat(OldLibraries.find(name -> "jar:file:/lib/guava-32.0.1-android.jar!/" + name))
                .isEmpty();
        assertThat(OldLibraries.find(name -> "jar:file:/guava-1/shaded-1.0.jar!/" + name))
                .isEmpty();
    }
}
