package dev.grapevine.cli.dev;

import com.google.common.base.Splitter;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the names of a function's parameters in a contract's sources. The metadata only numbers them in Go, in plain JavaScript, and in Java
 * without the compiler's {@code -parameters}. The names are mere labels, so patterns suffice, and a doubtful function gets none.
 */
final class ParameterNames {
    private static final Pattern SKIPPED = Pattern.compile("\\..*|node_modules|vendor|target|build|dist|tests?|mocks?");
    private static final Pattern COMMENT = Pattern.compile("(?s)/\\*.*?\\*/|//[^\\n]*");
    private static final int MAX_FILE_BYTES = 1 << 20;
    private static final String SIGNATURE = "(\\w++)\\s*+\\(([^()]*+)\\)";

    private static final Syntax SCRIPT = new Syntax("(?:public )?(?:async )?" + SIGNATURE + "\\s*[:{]", "^(\\w+)");
    private static final Map<String, Syntax> BY_EXTENSION = Map.of(
            "go",
            new Syntax("func \\([^()]*\\) *" + SIGNATURE, "^(\\w+)"),
            "java",
            new Syntax("(?:@.*)?public [^(\\n]* " + SIGNATURE, "(\\w+)$"),
            "js",
            SCRIPT,
            "cjs",
            SCRIPT,
            "ts",
            SCRIPT);

    /** The patterns of a method's declaration, and of the name within one of its parameters. */
    private record Syntax(Pattern method, Pattern name) {
        Syntax(String method, String name) {
            this(Pattern.compile("(?m)^[ \\t]*+" + method), Pattern.compile(name));
        }
    }

    private final SetMultimap<String, List<String>> declarations = HashMultimap.create();

    static ParameterNames in(Path directory) {
        ParameterNames names = new ParameterNames();
        names.search(directory);
        return names;
    }

    /** Returns the names after the context, if all declarations of a function with so many parameters agree. */
    Optional<List<String>> of(String function, int count) {
        List<List<String>> fitting = declarations.get(function).stream()
                .filter(names -> names.size() == count + 1)
                .map(names -> names.subList(1, names.size()))
                .distinct()
                .toList();
        return fitting.size() == 1 ? Optional.of(fitting.get(0)) : Optional.empty();
    }

    private void search(Path directory) {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            for (Path entry : entries) {
                Syntax syntax = BY_EXTENSION.get(entry.getFileName().toString().replaceFirst(".*\\.", ""));
                if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
                        && !SKIPPED.matcher(entry.getFileName().toString()).matches()) {
                    search(entry);
                } else if (syntax != null && Files.isRegularFile(entry) && Files.size(entry) <= MAX_FILE_BYTES) {
                    add(syntax, Files.readString(entry, StandardCharsets.ISO_8859_1));
                }
            }
        } catch (IOException unreadable) {
            // The parameters keep their numbers.
        }
    }

    private void add(Syntax syntax, String source) {
        Matcher method = syntax.method().matcher(COMMENT.matcher(source).replaceAll(""));
        while (method.find()) {
            List<String> names = Splitter.on(',').trimResults().splitToList(method.group(2)).stream()
                    .flatMap(parameter -> syntax.name().matcher(parameter).results())
                    .map(MatchResult::group)
                    .toList();
            declarations.put(method.group(1), names);
        }
    }
}
