package dev.grapevine.base.json;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.base.files.SavedText;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A JSON value, read as Go's {@code json.Unmarshal} reads it into a struct. Keys match in any case, the last of duplicate keys wins, a
 * missing or null value is the zero value, and a value of another type is an error. Unlike Go, the reader accepts byte order marks and UTF-16.
 */
public final class GoJson {
    /** The type of a value. A missing value is {@code NULL}. */
    public enum Kind {
        OBJECT("an object"),
        ARRAY("an array"),
        STRING("a string"),
        NUMBER("a number"),
        BOOLEAN("true or false"),
        NULL("null");

        private final String description;

        Kind(String description) {
            this.description = description;
        }
    }

    private static final Pattern INTEGER = Pattern.compile("-?\\d{1,20}");
    private static final BigInteger MAX_UINT64 = BigInteger.TWO.pow(Long.SIZE).subtract(BigInteger.ONE);

    private final Document document;
    private final String name;
    /** Where errors point: at the value, or at the enclosing object if the value is missing. */
    private final int offset;
    /** One node for each time that the key occurs. Go checks the type of each. */
    private final List<Node> occurrences;

    private GoJson(Document document, String name, int enclosingOffset, List<Node> occurrences) {
        this.document = document;
        this.name = name;
        this.occurrences = occurrences;
        this.offset = last(occurrences).map(Node::offset).orElse(enclosingOffset);
    }

    /**
     * Parses a document.
     *
     * @param source what error messages call the document, usually a file name
     */
    public static GoJson parse(String source, ByteString bytes) throws JsonException {
        Document document = new Document(source, SavedText.decode(bytes));
        return new GoJson(document, "the document", 0, List.of(document.parse()));
    }

    public Kind kind() {
        return last(occurrences).map(Node::kind).orElse(Kind.NULL);
    }

    /** Returns a field of this object, whatever the case of its key. */
    public GoJson field(String key) throws JsonException {
        List<Node> matches =
                children().stream().filter(node -> matches(node.key(), key)).toList();
        return new GoJson(document, quote(last(matches).map(Node::key).orElse(key)), offset, matches);
    }

    /** Returns the keys of this object that match none of the given fields. Go ignores them. */
    public List<String> otherKeys(Collection<String> fields) throws JsonException {
        return children().stream()
                .map(Node::key)
                .filter(key -> fields.stream().noneMatch(field -> matches(key, field)))
                .distinct()
                .toList();
    }

    /** Returns the members of this object as Go reads them into a map, with their exact keys. */
    public Map<String, GoJson> members() throws JsonException {
        Map<String, GoJson> members = new LinkedHashMap<>();
        for (Node node : children()) {
            members.put(node.key(), new GoJson(document, quote(node.key()), offset, List.of(node)));
        }
        return members;
    }

    public List<GoJson> elements() throws JsonException {
        demand(Kind.ARRAY);
        List<GoJson> elements = new ArrayList<>();
        for (Node node : last(occurrences).map(Node::children).orElse(List.of())) {
            elements.add(
                    new GoJson(document, "element " + (elements.size() + 1) + " of " + name, offset, List.of(node)));
        }
        return elements;
    }

    public String string() throws JsonException {
        return last(demand(Kind.STRING)).map(Node::scalar).orElse("");
    }

    public boolean bool() throws JsonException {
        return last(demand(Kind.BOOLEAN))
                .filter(node -> node.scalar().equals("true"))
                .isPresent();
    }

    /** Reads Go's {@code *int32}, which is nil if the value is missing or null. */
    public int int32(int ifNil) throws JsonException {
        BigInteger value = integer(BigInteger.valueOf(Integer.MIN_VALUE), BigInteger.valueOf(Integer.MAX_VALUE));
        return kind() == Kind.NULL ? ifNil : value.intValue();
    }

    /** Reads Go's {@code uint64}. The result is unsigned. */
    public long uint64() throws JsonException {
        return integer(BigInteger.ZERO, MAX_UINT64).longValue();
    }

    public double float64() throws JsonException {
        double value = last(demand(Kind.NUMBER))
                .map(node -> Double.parseDouble(node.scalar()))
                .orElse(0.0);
        if (Double.isInfinite(value)) {
            throw error("is too large a number");
        }
        return value;
    }

    /** Reads Go's {@code any}: a sorted map, a list, a string, a double, a boolean or null. */
    public @Nullable Object any() throws JsonException {
        return switch (kind()) {
            case OBJECT -> {
                Map<String, @Nullable Object> map = new TreeMap<>();
                for (Map.Entry<String, GoJson> member : members().entrySet()) {
                    map.put(member.getKey(), member.getValue().any());
                }
                yield map;
            }
            case ARRAY -> {
                List<@Nullable Object> list = new ArrayList<>();
                for (GoJson element : elements()) {
                    list.add(element.any());
                }
                yield list;
            }
            case STRING -> string();
            case NUMBER -> float64();
            case BOOLEAN -> bool();
            case NULL -> null;
        };
    }

    /** Reads the value as YAML is read here: keys keep their order and must be distinct, and a scalar is its text. */
    public @Nullable Object asTyped() throws JsonException {
        if (kind() == Kind.OBJECT) {
            Map<String, @Nullable Object> map = new LinkedHashMap<>();
            for (Node node : children()) {
                GoJson member = new GoJson(document, quote(node.key()), offset, List.of(node));
                if (map.containsKey(node.key())) {
                    throw member.error("is a duplicate key");
                }
                map.put(node.key(), member.asTyped());
            }
            return map;
        }
        if (kind() == Kind.ARRAY) {
            List<@Nullable Object> list = new ArrayList<>();
            for (GoJson element : elements()) {
                list.add(element.asTyped());
            }
            return list;
        }
        return kind() == Kind.NULL ? null : last(occurrences).orElseThrow().scalar();
    }

    /**
     * Returns an error that points at this value.
     *
     * @param predicate completes a sentence whose subject is the value's key, such as "is missing"
     */
    public JsonException error(String predicate) {
        return document.error(offset, name + " " + predicate);
    }

    /** Go merges the objects of duplicate keys, and a null discards what came before it. */
    private List<Node> children() throws JsonException {
        demand(Kind.OBJECT);
        List<Node> children = new ArrayList<>();
        for (Node node : occurrences) {
            if (node.kind() == Kind.NULL) {
                children.clear();
            }
            children.addAll(node.children());
        }
        return children;
    }

    private BigInteger integer(BigInteger min, BigInteger max) throws JsonException {
        BigInteger value = BigInteger.ZERO;
        for (Node node : demand(Kind.NUMBER)) {
            boolean whole = INTEGER.matcher(node.scalar()).matches()
                    && (min.signum() < 0 || !node.scalar().startsWith("-"));
            value = whole ? new BigInteger(node.scalar()) : value;
            if (!whole || value.compareTo(min) < 0 || value.compareTo(max) > 0) {
                throw mismatch(node, "an integer from " + min + " to " + max);
            }
        }
        return value;
    }

    /** Returns the occurrences that are not null. */
    private List<Node> demand(Kind kind) throws JsonException {
        List<Node> present =
                occurrences.stream().filter(node -> node.kind() != Kind.NULL).toList();
        for (Node node : present) {
            if (node.kind() != kind) {
                throw mismatch(node, kind.description);
            }
        }
        return present;
    }

    private JsonException mismatch(Node node, String wanted) {
        String found = node.kind().description;
        if (node.kind() != Kind.OBJECT
                && node.kind() != Kind.ARRAY
                && node.scalar().length() <= Node.MAX_QUOTED) {
            found = node.kind() == Kind.STRING ? "the string " + quote(node.scalar()) : node.scalar();
        }
        return document.error(node.offset(), name + " must be " + wanted + ", not " + found);
    }

    /** Go folds case as Java does, except that it keeps the Turkish dotted and dotless I apart from the Latin one. */
    private static boolean matches(String key, String field) {
        return key.equalsIgnoreCase(field) && key.indexOf('\u0130') < 0 && key.indexOf('\u0131') < 0;
    }

    private static String quote(String text) {
        return '"' + Printable.of(text) + '"';
    }

    private static Optional<Node> last(List<Node> nodes) {
        return nodes.isEmpty() ? Optional.empty() : Optional.of(nodes.get(nodes.size() - 1));
    }
}
