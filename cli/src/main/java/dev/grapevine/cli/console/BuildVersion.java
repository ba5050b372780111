package dev.grapevine.cli.console;

import dev.grapevine.node.operations.BuildName;
import picocli.CommandLine.IVersionProvider;

/** Which version of the program this is. */
public final class BuildVersion implements IVersionProvider {
    public static String current() {
        return BuildName.current().version();
    }

    @Override
    public String[] getVersion() {
        return new String[] {"grapevine " + current()};
    }
}
