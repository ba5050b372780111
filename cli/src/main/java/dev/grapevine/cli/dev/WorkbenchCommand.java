package dev.grapevine.cli.dev;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Saves and restores the ledgers of a running development network, and holds back its blocks. */
@Command(
        name = "workbench",
        description = "Save and restore the ledgers of a running 'grapevine dev', and hold back its blocks.",
        mixinStandardHelpOptions = true)
public final class WorkbenchCommand {
    static final class StateName {
        @Parameters(
                arity = "0..1",
                paramLabel = "NAME",
                defaultValue = Workbench.DEFAULT_STATE,
                description = "The name of the saved state (${DEFAULT-VALUE}).")
        private String name = "";
    }

    static final class Channel {
        @Option(
                names = {"-c", "--channel"},
                paramLabel = "NAME",
                defaultValue = "${env:GRAPEVINE_CHANNEL:-mychannel}",
                description = "The channel (GRAPEVINE_CHANNEL; ${DEFAULT-VALUE}).")
        private String name = "";
    }

    @Command(
            name = "status",
            description = "List the saved states, and the channels whose block is held back.",
            mixinStandardHelpOptions = true)
    void status(@Mixin WorkbenchClient client) {
        client.printStatus();
    }

    @Command(
            name = "save",
            description = "Save all ledgers under a name, in place of any state of that name.",
            mixinStandardHelpOptions = true)
    void save(@Mixin WorkbenchClient client, @Mixin StateName state) {
        client.change("/save", "name", state.name);
    }

    @Command(
            name = "restore",
            description = "Return all ledgers to a saved state. Later transactions are lost.",
            mixinStandardHelpOptions = true)
    void restore(@Mixin WorkbenchClient client, @Mixin StateName state) {
        client.change("/restore", "name", state.name);
    }

    @Command(name = "delete", description = "Delete a saved state.", mixinStandardHelpOptions = true)
    void delete(@Mixin WorkbenchClient client, @Mixin StateName state) {
        client.change("/delete", "name", state.name);
    }

    @Command(
            name = "hold",
            description = "Hold back a channel's next block, so that all transactions are endorsed on the same state.",
            mixinStandardHelpOptions = true)
    void hold(@Mixin WorkbenchClient client, @Mixin Channel channel) {
        client.change("/hold", "channel", channel.name);
    }

    @Command(
            name = "release",
            description = "Cut the held block, and wait until all peers have committed it.",
            mixinStandardHelpOptions = true)
    void release(@Mixin WorkbenchClient client, @Mixin Channel channel) {
        client.change("/release", "channel", channel.name);
    }
}
