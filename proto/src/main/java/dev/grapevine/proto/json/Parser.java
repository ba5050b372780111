package dev.grapevine.proto.json;

import dev.grapevine.proto.Printable;
import dev.grapevine.proto.json.GoJson.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the grammar of RFC 8259 and nothing more, as Go does. The errors name the mistakes that people make when they edit JSON. */
final class Parser {
    private static final int MAX_DEPTH = 500;
    private static final int MAX_VALUES = 1_000_000;
    private static final Pattern NUMBER = Pattern.compile("-?(?:0|[1-9]\\d*+)(?:\\.\\d++)?(?:[eE][+-]?\\d++)?");
    private static final Pattern LITERAL = Pattern.compile("true|false|null");
    private static final Pattern UNICODE_ESCAPE = Pattern.compile("u\\p{XDigit}{4}");
    private static final int END = -1;

    private final Document document;
    private final String text;
    private int position;
    private int values;

    private Parser(Document document) {
        this.document = document;
        this.text = document.text();
    }

    static Node parse(Document document) throws JsonException {
        Parser parser = new Parser(document);
        Node root = parser.value("", 0);
        if (parser.peek() != END) {
            throw parser.unexpected("the end of the JSON");
        }
        return root;
    }

    private Node value(String key, int depth) throws JsonException {
        int first = peek();
        int start = position;
        if (depth > MAX_DEPTH || ++values > MAX_VALUES) {
            throw document.error(
                    start,
                    "the JSON has more than " + (depth > MAX_DEPTH ? MAX_DEPTH + " levels" : MAX_VALUES + " values"));
        }
        if (first == '{') {
            return new Node(start, key, Kind.OBJECT, "", children('}', depth));
        } else if (first == '[') {
            return new Node(start, key, Kind.ARRAY, "", children(']', depth));
        } else if (first == '"') {
            return new Node(start, key, Kind.STRING, string(), List.of());
        } else if (take(NUMBER)) {
            return new Node(start, key, Kind.NUMBER, text.substring(start, position), List.of());
        } else if (take(LITERAL)) {
            return new Node(
                    start, key, first == 'n' ? Kind.NULL : Kind.BOOLEAN, text.substring(start, position), List.of());
        }
        throw unexpected("a value");
    }

    private List<Node> children(char close, int depth) throws JsonException {
        position++;
        List<Node> children = new ArrayList<>();
        if (take(close)) {
            return children;
        }
        do {
            int comma = position - 1;
            if (peek() == close) {
                throw document.error(comma, "JSON allows no comma before '" + close + "'");
            }
            children.add(value(close == '}' ? key() : "", depth + 1));
        } while (take(','));
        if (!take(close)) {
            throw unexpected("',' or '" + close + "'");
        }
        return children;
    }

    private String key() throws JsonException {
        if (peek() != '"') {
            throw unexpected("a key in double quotes");
        }
        String key = string();
        if (!take(':')) {
            throw unexpected("':'");
        }
        return key;
    }

    private String string() throws JsonException {
        int start = position++;
        StringBuilder contents = new StringBuilder();
        while (position < text.length()) {
            char next = text.charAt(position++);
            if (next == '"') {
                return withoutLoneSurrogates(contents);
            }
            if (next < ' ') {
                throw document.error(
                        position - 1,
                        next == '\n' || next == '\r'
                                ? "a string contains a line break; close the string, or write the line break as \\n"
                                : "a string contains a control character; write it as " + Printable.of("" + next));
            }
            contents.append(next == '\\' ? escape() : next);
        }
        throw document.error(start, "a string has no closing quote");
    }

    private char escape() throws JsonException {
        if (take(UNICODE_ESCAPE)) {
            return (char) Integer.parseInt(text, position - 4, position, 16);
        }
        int index = position < text.length() ? "\"\\/bfnrt".indexOf(text.charAt(position)) : -1;
        if (index < 0) {
            throw document.error(position - 1, "a string contains an invalid escape; write a backslash as \\\\");
        }
        position++;
        return "\"\\/\b\f\n\r\t".charAt(index);
    }

    private static String withoutLoneSurrogates(CharSequence contents) {
        StringBuilder valid = new StringBuilder(contents.length());
        contents.codePoints()
                .forEach(c -> valid.appendCodePoint(Character.getType(c) == Character.SURROGATE ? '\ufffd' : c));
        return valid.toString();
    }

    /** Skips white space and returns the next character. */
    private int peek() {
        while (position < text.length() && " \t\r\n".indexOf(text.charAt(position)) >= 0) {
            position++;
        }
        return position < text.length() ? text.charAt(position) : END;
    }

    private boolean take(char wanted) {
        boolean found = peek() == wanted;
        if (found) {
            position++;
        }
        return found;
    }

    private boolean take(Pattern wanted) {
        Matcher matcher = wanted.matcher(text).region(position, text.length());
        boolean found = matcher.lookingAt();
        if (found) {
            position = matcher.end();
        }
        return found;
    }

    private JsonException unexpected(String wanted) {
        int next = peek();
        String found = switch (next) {
            case END -> text.isBlank() ? "nothing" : "the end of the text";
            case '/', '#' -> "a comment, which JSON does not allow";
            case '\'' -> "a single quote; JSON needs double quotes";
            case '\u201c', '\u201d', '\u201e', '\u2018', '\u2019' ->
                "a typographic quote; JSON needs straight double quotes";
            case '\u00a0' -> "a no-break space; replace it with a plain space";
            default -> "'" + Printable.of(Character.toString(text.codePointAt(position))) + "'";
        };
        return document.error(position, "expected " + wanted + " but found " + found);
    }
}
