package dev.grapevine.cli;

import dev.grapevine.base.Printable;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.WrongUsage;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.Arrays;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Says on stderr why a command was not done. Neither a lambda nor a method reference makes any of picocli's types here or in {@link Grapevine}:
 * Java 17 would leave that type out of the archive of classes, and open the libraries at each start to find it.
 */
final class FailureReport implements IExecutionExceptionHandler, IParameterExceptionHandler {
    /** Without the page of options that would push the reason out of sight; a user who gives no command sees the list of commands. */
    @Override
    public int handleParseException(ParameterException wrong, String[] arguments) {
        CommandLine command = wrong.getCommandLine();
        PrintWriter err = command.getErr();
        String hint = lacksVariables(wrong) ? ". After 'grapevine dev', run '. .grapevine/org1.env' first." : "";
        err.println("grapevine: " + wrong.getMessage() + hint);
        if (!command.getSubcommands().isEmpty()) {
            if (!printTransposition(wrong, err) && !UnmatchedArgumentException.printSuggestions(wrong, err)) {
                command.usage(err);
            }
        } else {
            err.println("All options: " + command.getCommandSpec().qualifiedName() + " --help");
        }
        err.flush();
        return CommandLine.ExitCode.USAGE;
    }

    /** Picocli compares pairs of letters, so it misses a short command in which two letters are swapped. */
    private static boolean printTransposition(ParameterException wrong, PrintWriter err) {
        if (wrong instanceof UnmatchedArgumentException unknown) {
            int[] typed = unknown.getUnmatched().get(0).chars().sorted().toArray();
            for (String name : wrong.getCommandLine().getSubcommands().keySet()) {
                if (Arrays.equals(typed, name.chars().sorted().toArray())) {
                    err.println("Did you mean: "
                            + wrong.getCommandLine().getCommandSpec().qualifiedName() + " " + name + "?");
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns whether a call lacks a value that the file of variables would have set. */
    private static boolean lacksVariables(ParameterException wrong) {
        return System.getenv("CORE_PEER_MSPCONFIGPATH") == null
                && wrong.getCommandLine().getCommandSpec().findOption("--tls-server-name") != null
                && String.valueOf(wrong.getMessage())
                        .matches("Missing required.*'--(channel|chaincode)=.*|the caller's identity is missing.*");
    }

    @Override
    public int handleExecutionException(Exception failure, CommandLine command, CommandLine.ParseResult parsed) {
        if (failure instanceof WrongUsage) {
            return handleParseException(
                    new ParameterException(command, String.valueOf(failure.getMessage()), failure), new String[0]);
        }
        PrintWriter err = command.getErr();
        if (failure instanceof CommandFailure) {
            err.println("grapevine: " + failure.getMessage());
        } else if (failure instanceof UncheckedIOException) {
            err.println("grapevine: " + Printable.reason(failure));
        } else {
            err.println("grapevine: unexpected failure, please report it");
            failure.printStackTrace(err);
        }
        err.flush();
        return CommandLine.ExitCode.SOFTWARE;
    }
}
