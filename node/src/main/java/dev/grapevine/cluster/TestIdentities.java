package dev.grapevine.cluster;

import dev.grapevine.crypto.generate.OrganisationMaterial;
import dev.grapevine.crypto.generate.OrganisationSpec;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.proto.api.PublicApi;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;

/** The certificates of a new cluster for an application's tests, in the layout of {@code grapevine cluster init}. */
@PublicApi
public final class TestIdentities {
    private final Path directory;
    private final List<String> names;

    private TestIdentities(Path directory, List<String> names) {
        this.directory = directory;
        this.names = names;
    }

    /**
     * Creates a CA and a directory for each member.
     *
     * @throws IOException if the directory cannot be written, or already has a CA
     * @throws IllegalArgumentException if a name is not a valid host name
     */
    public static TestIdentities create(Path directory, String... names) throws IOException {
        if (Files.exists(directory.resolve("ca"))) {
            throw new FileAlreadyExistsException(
                    directory.toString(), null, "it already has a CA; choose an empty directory");
        }
        List<String> members = List.of(names);
        OrganisationMaterial.generate(
                        OrganisationSpec.members(members), Validity.startingNow(Instant.now()), new SecureRandom())
                .writeInto(directory);
        return new TestIdentities(directory, members);
    }

    /**
     * Returns a member's directory, as {@link Cluster#of} needs it.
     *
     * @throws IllegalArgumentException if {@link #create} did not get that name
     */
    public Path of(String name) {
        if (!names.contains(name)) {
            throw new IllegalArgumentException("there is no identity '" + name + "'; the names are " + names);
        }
        return directory.resolve("peers").resolve(name);
    }
}
