package dev.grapevine.cli;

import java.io.PrintWriter;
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
        err.println("grapevine: " + wrong.getMessage());
        if (!command.getSubcommands().isEmpty()) {
            if (!UnmatchedArgumentException.printSuggestions(wrong, err)) {
                command.usage(err);
            }
        } else {
            err.println("All options: " + command.getCommandSpec().qualifiedName() + " --help");
        }
        err.flush();
        return CommandLine.ExitCode.USAGE;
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
        } else {
            err.println("grapevine: unexpected failure, please report it");
            failure.printStackTrace(err);
        }
        err.flush();
        return CommandLine.ExitCode.SOFTWARE;
    }
}
