package dev.grapevine.base.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import dev.grapevine.base.Printable;
import dev.grapevine.base.json.GoJson.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/** The text of a JSON document. Jackson parses it, and like Go accepts only the grammar of RFC 8259. */
final class Document {
    private static final int MAX_DEPTH = 500;
    private static final int MAX_VALUES = 1_000_000;

    /** Keys, strings and numbers may have any length, as in Go. Keys come from users, so no shared table keeps them. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxStringLength(Integer.MAX_VALUE)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .build())
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build();

    /** Some of Jackson's messages end by naming a feature that a programmer could enable. */
    private static final String ADVICE =
            "(?s)( \\((not recognized|consider enabling|start marker at|for \\w+ starting at)|: enable `).*";

    /** An unknown word may be a secret whose quotes are missing. */
    private static final String LONG_WORD = "(?<=token '[^']{" + Node.MAX_QUOTED + "})[^']+";

    /** Matches an escaped backslash, a surrogate pair, or in its group a lone surrogate. */
    private static final Pattern ESCAPE = Pattern.compile(
            "\\\\\\\\|\\\\u[dD][89abAB]\\p{XDigit}{2}\\\\u[dD][c-fC-F]\\p{XDigit}{2}|(\\\\u[dD][89a-fA-F]\\p{XDigit}{2})");

    private final String name;
    private final String text;
    private int values;

    /** @param name what error messages call the document, usually a file name */
    Document(String name, String text) {
        this.name = name;
        this.text = text;
    }

    Node parse() throws JsonException {
        try (JsonParser parser = JSON.createParser(withoutLoneSurrogates().toCharArray())) {
            return root(parser);
        } catch (JsonException e) {
            throw e;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Node root(JsonParser parser) throws IOException {
        try {
            if (parser.nextToken() == null) {
                throw error(text.length(), "expected a value but found nothing");
            }
            Node root = value(parser, 0);
            if (parser.nextToken() != null) {
                throw error(offset(parser), "expected the end of the JSON but found another value");
            }
            return root;
        } catch (JsonProcessingException e) {
            JsonLocation place = Objects.requireNonNullElseGet(e.getLocation(), parser::currentLocation);
            String cause = e.getOriginalMessage().replaceFirst(ADVICE, "").replaceFirst(LONG_WORD, "...");
            throw error((int) place.getCharOffset(), Printable.of(cause));
        }
    }

    private Node value(JsonParser parser, int depth) throws IOException {
        int offset = offset(parser);
        if (depth > MAX_DEPTH || ++values > MAX_VALUES) {
            throw error(
                    offset,
                    "the JSON has more than " + (depth > MAX_DEPTH ? MAX_DEPTH + " levels" : MAX_VALUES + " values"));
        }
        String key = Objects.requireNonNullElse(parser.currentName(), "");
        Kind kind = switch (parser.currentToken()) {
            case START_OBJECT -> Kind.OBJECT;
            case START_ARRAY -> Kind.ARRAY;
            case VALUE_STRING -> Kind.STRING;
            case VALUE_TRUE, VALUE_FALSE -> Kind.BOOLEAN;
            case VALUE_NULL -> Kind.NULL;
            default -> Kind.NUMBER;
        };
        if (parser.currentToken().isScalarValue()) {
            return new Node(offset, key, kind, parser.getText(), List.of());
        }
        List<Node> children = new ArrayList<>();
        while (!parser.nextValue().isStructEnd()) {
            children.add(value(parser, depth + 1));
        }
        return new Node(offset, key, kind, "", children);
    }

    private static int offset(JsonParser parser) {
        return (int) parser.currentTokenLocation().getCharOffset();
    }

    /** Go reads a lone surrogate as U+FFFD, whereas Jackson keeps it in a value and refuses it in a key. All offsets stay the same. */
    private String withoutLoneSurrogates() {
        return ESCAPE.matcher(text).replaceAll(escape -> escape.group(1) == null ? "$0" : "\\\\ufffd");
    }

    /** An error at an offset into the text. */
    JsonException error(int offset, String cause) {
        long line = 1 + text.chars().limit(offset).filter(c -> c == '\n').count();
        int column = offset - text.lastIndexOf('\n', offset - 1);
        return new JsonException(name + ", line " + line + ", column " + column + ": " + cause);
    }
}
