package dev.grapevine.cli.channel;

import picocli.CommandLine.Option;

/** The channel a command is about. */
public final class ChannelOption {
    @Option(
            names = {"-c", "--channel"},
            required = true,
            defaultValue = "${env:GRAPEVINE_CHANNEL}",
            paramLabel = "NAME",
            description = "The channel (GRAPEVINE_CHANNEL).")
    private String name = "";

    public String name() {
        return name;
    }
}
