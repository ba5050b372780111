package dev.grapevine.cli.console;

import dev.grapevine.crypto.release.FabricReleases;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The release of Fabric as which a command validates. */
public final class ReleaseOption {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--fabric-release",
            paramLabel = "[CHANNEL=]RELEASE",
            description = "The release that the Go peers run, such as 3.1.6, as in ledger.fabricRelease. Repeatable.")
    private List<String> entries = new ArrayList<>();

    /** Returns the releases, and warns of unknown ones. */
    public FabricReleases releases() {
        try {
            FabricReleases releases = FabricReleases.parse(entries);
            releases.warnings().forEach(spec.commandLine().getErr()::println);
            return releases;
        } catch (IllegalArgumentException e) {
            throw new WrongUsage("--fabric-release is wrong: " + e.getMessage());
        }
    }
}
