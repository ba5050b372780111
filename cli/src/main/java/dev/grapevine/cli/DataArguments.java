package dev.grapevine.cli;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * Separates a command's keys and values from its options. A word such as a PEM, which begins with a dash but cannot be the name of an option,
 * is data. A misspelt option is refused, since it would otherwise end up on the ledger.
 */
final class DataArguments implements IParameterPreprocessor {
    private static final String END_OF_OPTIONS = "--";
    private static final Pattern LIKE_AN_OPTION = Pattern.compile("(?s)--?[A-Za-z][\\w.:-]*(=.*)?");

    /** Rewrites the arguments as the options, then {@code --}, then the data. */
    @Override
    @SuppressWarnings("JdkObsolete") // picocli's interface
    public boolean preprocess(
            Stack<String> words, CommandSpec command, @Nullable ArgSpec unused, Map<String, Object> info) {
        List<String> options = new ArrayList<>();
        List<String> data = new ArrayList<>();
        for (boolean ended = false; !words.isEmpty(); ) {
            String word = words.pop();
            OptionSpec option = command.optionsMap().get(word.split("=", 2)[0]);
            if (ended) {
                data.add(word);
            } else if (word.equals(END_OF_OPTIONS)) {
                ended = true;
            } else if (option != null) {
                options.add(word);
                if (option.arity().min() > 0 && !word.contains("=") && !words.isEmpty()) {
                    options.add(words.pop());
                }
            } else if (isShortOptionWithValue(word, command, options)) {
                options.add(word);
            } else if (LIKE_AN_OPTION.matcher(word).matches()) {
                throw new ParameterException(
                        command.commandLine(),
                        "Unknown option: '" + word
                                + "'. If it is an argument, put -- after the options and before it.");
            } else {
                data.add(word);
            }
        }
        if (!data.isEmpty()) {
            options.add(END_OF_OPTIONS);
            options.addAll(data);
        }
        Collections.reverse(options);
        words.addAll(options);
        return false;
    }

    /** Recognises {@code -cdemo}, unless {@code -c} has been given already. */
    private static boolean isShortOptionWithValue(String word, CommandSpec command, List<String> given) {
        OptionSpec option = word.length() > 2 ? command.optionsMap().get(word.substring(0, 2)) : null;
        return option != null
                && option.arity().min() > 0
                && given.stream().noneMatch(List.of(option.names())::contains);
    }
}
