package dev.grapevine.chaincode.builder;

import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * An entry of {@code chaincode.externalBuilders}.
 *
 * @param name the name by which stored builds find their builder
 * @param path the directory whose {@code bin} holds the builder's executables; it need not exist
 * @param propagateEnvironment the peer's variables that the executables receive in addition to {@code PATH}, {@code
 *     TMPDIR}, {@code LD_LIBRARY_PATH} and {@code LIBPATH}
 */
@PublicApi
public record ExternalBuilder(String name, Path path, List<String> propagateEnvironment) {
    private static final List<String> ALWAYS_PROPAGATED = List.of("LD_LIBRARY_PATH", "LIBPATH", "PATH", "TMPDIR");

    public ExternalBuilder {
        propagateEnvironment = List.copyOf(propagateEnvironment);
    }

    Path program(String name) {
        return path.resolve("bin").resolve(name).toAbsolutePath();
    }

    /** Whether this is Fabric's builder for services without its programs, as in Grapevine's image. The built-in launcher takes its place. */
    @Internal
    public boolean isBuiltIn() {
        return path.endsWith("ccaas_builder") && !has("detect");
    }

    /** Whether a program such as {@code detect} exists and is executable. */
    @Internal
    public boolean has(String program) {
        return Files.isRegularFile(program(program)) && Files.isExecutable(program(program));
    }

    Map<String, String> environment(Map<String, String> ofPeer) {
        Map<String, String> propagated = new HashMap<>(ofPeer);
        propagated
                .keySet()
                .retainAll(Stream.concat(ALWAYS_PROPAGATED.stream(), propagateEnvironment.stream())
                        .toList());
        return propagated;
    }
}
