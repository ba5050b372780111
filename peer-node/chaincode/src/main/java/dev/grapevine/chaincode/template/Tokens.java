package dev.grapevine.chaincode.template;

import dev.grapevine.base.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The tokens of a template, without comments and trimmed white space. Literal text becomes a token that begins with {@link #TEXT}. An
 * action becomes its words, followed by {@link #CLOSE}.
 */
final class Tokens {
    static final String TEXT = "<";
    static final String CLOSE = "}}";
    static final String END = "";

    private static final int MAX_TOKENS = 100_000;
    private static final String SPACE = " \t\r\n";
    private static final Pattern OPENING = Pattern.compile("\\{\\{(-[ \t\r\n])?(/\\*(?s:.*?)\\*/)?");
    private static final Pattern CLOSING = Pattern.compile("[ \t\r\n]*[ \t\r\n]-}}[ \t\r\n]*|[ \t\r\n]*}}");
    private static final Pattern WORD = Pattern.compile(
            "[ \t\r\n]*+(\"(?:[^\"\\\\\n]++|\\\\.)*+\"|`[^`]*+`|:=|[=,|(]|[)$]?[\\p{L}\\p{Nd}_.+-]++|[)$])");

    private final List<String> tokens = new ArrayList<>();
    private int next;

    Tokens(String template) throws TemplateException {
        Matcher opening = OPENING.matcher(template);
        int position = 0;
        while (opening.find(position)) {
            int end = opening.start();
            while (opening.group(1) != null && end > position && SPACE.indexOf(template.charAt(end - 1)) >= 0) {
                end--;
            }
            add(TEXT + template.substring(position, end));
            position = readAction(template, opening.end(), opening.group(2) != null);
        }
        add(TEXT + template.substring(position));
    }

    /** Returns the position after the action. */
    private int readAction(String template, int start, boolean isComment) throws TemplateException {
        Matcher closing = CLOSING.matcher(template);
        Matcher word = WORD.matcher(template);
        for (int at = start; !closing.region(at, template.length()).lookingAt(); at = word.end()) {
            if (isComment || !word.region(at, template.length()).lookingAt()) {
                String rest = template.substring(at).strip();
                throw new TemplateException(
                        rest.isEmpty()
                                ? "an action has no closing }}"
                                : "unexpected '" + Printable.of(rest.substring(0, 1)) + "' in an action");
            }
            add(word.group(1));
        }
        if (!isComment) {
            add(CLOSE);
        }
        return closing.end();
    }

    private void add(String token) throws TemplateException {
        if (tokens.size() == MAX_TOKENS) {
            throw new TemplateException("the template has more than " + MAX_TOKENS + " tokens");
        }
        tokens.add(token);
    }

    String peek(int ahead) {
        return next + ahead < tokens.size() ? tokens.get(next + ahead) : END;
    }

    String next() {
        String token = peek(0);
        next++;
        return token;
    }

    /** Consumes the next token if it is the given one. */
    boolean take(String token) {
        boolean found = peek(0).equals(token);
        if (found) {
            next++;
        }
        return found;
    }

    void demand(String token) throws TemplateException {
        if (!take(token)) {
            throw new TemplateException(
                    "expected '" + token + "' but found " + (peek(0).equals(END) ? "nothing" : "'" + peek(0) + "'"));
        }
    }
}
