package dev.grapevine.cli.client;

import dev.grapevine.cli.console.WrongUsage;
import picocli.CommandLine.Option;

/**
 * Chooses whom shared data, an event, a request or a lease concerns. A cluster has one organisation, so only a peer demands the choice. A request
 * without it still names the whole network, which is what a cluster uses.
 */
public final class ScopeOption {
    @Option(
            names = "--organisation",
            description =
                    "Involve only the nodes of your organisation. A peer needs this option or --all-organisations.")
    private boolean organisation;

    @Option(
            names = "--all-organisations",
            description = "Involve the nodes of all organisations. That is the default in a cluster.")
    private boolean all;

    boolean isOrganisation() {
        if (organisation && all) {
            throw new WrongUsage("--organisation and --all-organisations contradict each other");
        }
        return organisation;
    }

    boolean isChosen() {
        return organisation || all;
    }
}
