package dev.grapevine.devnet.layout;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The shells for which the network writes its variables. */
public enum Shell {
    POSIX(".env"),
    CMD(".cmd"),
    POWERSHELL(".ps1");

    /** This variable of a cluster member would take precedence over the network's. */
    private static final String IDENTITY = "GRAPEVINE_IDENTITY";

    private static final Pattern ASSIGNMENT = Pattern.compile("(?:export |unset |@set \"|\\$env:)(\\w+)(?: ?=.*)?");

    private final String extension;

    Shell(String extension) {
        this.extension = extension;
    }

    /** Returns the shells of this system, with the usual one first. Windows has a POSIX shell with Git. */
    public static List<Shell> local() {
        return File.separatorChar == '\\' ? List.of(POWERSHELL, CMD, POSIX) : List.of(POSIX);
    }

    /** Returns this shell's counterpart of a file for POSIX shells. */
    Path file(Path posix) {
        return Path.of(posix.toString().replaceFirst("\\.env$", extension));
    }

    /** Returns the command that reads this shell's counterpart of a file for POSIX shells. */
    public String load(Path posix) {
        return (this == CMD ? "call " : ". ") + quote(file(posix).toString());
    }

    /** Returns a script to be stored in UTF-8, which both shells of Windows must be told. */
    String script(Map<String, Object> variables) {
        StringBuilder text = new StringBuilder(
                switch (this) {
                    case POSIX -> "unset " + IDENTITY + "\n";
                    case CMD -> "@chcp 65001 >nul\r\n" + assignment(IDENTITY, "");
                    case POWERSHELL -> "\uFEFF$env:" + IDENTITY + " = $null\r\n";
                });
        variables.forEach((name, value) -> text.append(assignment(name, value.toString())));
        return text.toString();
    }

    /** Returns whether a text is a {@link #script} that assigns nothing but the given variables. */
    boolean isScript(String text, Predicate<String> variables) {
        String preamble = script(Map.of());
        return text.startsWith(preamble)
                && text.substring(preamble.length())
                        .lines()
                        .map(ASSIGNMENT::matcher)
                        .allMatch(line -> line.matches() && variables.test(line.group(1)));
    }

    /** An empty value removes the variable. */
    private String assignment(String name, String value) {
        return switch (this) {
            case POSIX -> value.isEmpty() ? "unset " + name + "\n" : "export " + name + "=" + quote(value) + "\n";
            case CMD -> "@set " + quote(name + "=" + value.replace("%", "%%")) + "\r\n";
            case POWERSHELL -> "$env:" + name + " = " + quote(value) + "\r\n";
        };
    }

    public String quote(String text) {
        return switch (this) {
            case POSIX -> text.matches("[\\w@:./-][\\w@:./=-]*") ? text : "'" + text.replace("'", "'\\''") + "'";
            case CMD -> "\"" + text + "\"";
            case POWERSHELL -> "'" + text.replace("'", "''") + "'";
        };
    }
}
