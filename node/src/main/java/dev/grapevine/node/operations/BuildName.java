package dev.grapevine.node.operations;

import dev.grapevine.node.storage.FolderFormat;
import dev.grapevine.proto.Capability;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * Tells apart the builds that have the same version. Only the command's jar records a version and a commit, so that a new commit changes no
 * library. All three values are {@code unknown} in other applications.
 *
 * <p>The commit is also {@code unknown} if the sources came from neither a Git checkout nor {@code git archive}.
 *
 * @param date the day of the commit, such as {@code 2027-01-04}
 */
public record BuildName(String version, String commit, String date) {
    private static final String UNKNOWN = "unknown";

    public static BuildName current() {
        Properties recorded = new Properties();
        for (String name : List.of("/grapevine-version.properties", "/grapevine-commit.properties")) {
            try (InputStream input = BuildName.class.getResourceAsStream(name)) {
                if (input != null) {
                    recorded.load(input);
                }
            } catch (IOException e) {
                throw new UncheckedIOException("the version of this program cannot be read", e);
            }
        }
        return of(recorded);
    }

    static BuildName of(Properties recorded) {
        return new BuildName(
                recorded.getProperty("version", UNKNOWN),
                ofCheckoutOrArchive(recorded, "", "[0-9a-f]{40,}(-dirty)?"),
                ofCheckoutOrArchive(recorded, ".date", "\\d{4}-\\d\\d-\\d\\d"));
    }

    /** Git fills in a placeholder only in an archive, so a value counts only if it has the expected form. */
    private static String ofCheckoutOrArchive(Properties recorded, String suffix, String form) {
        return Stream.of("checkout", "archive")
                .map(source -> recorded.getProperty(source + suffix, ""))
                .filter(value -> value.matches(form))
                .findFirst()
                .orElse(UNKNOWN);
    }

    BuildName withVersion(String other) {
        return new BuildName(other, commit, date);
    }

    /** The body of {@code /version}. All its values are strings, as in Fabric. */
    String json() {
        JsonObject object = json -> {
            json.writeStringField("Version", version);
            json.writeStringField("CommitSHA", commit);
            json.writeStringField("DirectoryFormat", String.valueOf(FolderFormat.CURRENT.number()));
            json.writeStringField("ProtocolRevision", String.valueOf(Capability.REVISION));
        };
        return object.text();
    }

    @Override
    public String toString() {
        return version + " (commit " + commit + (date.equals(UNKNOWN) ? "" : " of " + date) + ", directory format "
                + FolderFormat.CURRENT.number() + ", protocol revision " + Capability.REVISION + ")";
    }
}
