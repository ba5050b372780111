package dev.grapevine.crypto.yaml;

import com.google.protobuf.ByteString;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.representer.Representer;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * YAML that somebody wrote, as mappings, lists and text. What was typed is text and stays as it was typed: YAML would make 567 of the postal code
 * 01067, and "false" of NO, which is Norway. Whoever wants a number reads it from the text.
 */
public final class YamlText {
    private static final Set<String> TRUE = Set.of("true", "yes", "on", "y");
    private static final Set<String> FALSE = Set.of("false", "no", "off", "n");

    /** Around keys and values. What is copied from a web page has blanks that look like others, or like nothing, and are none to YAML. */
    private static final Pattern BLANKS =
            Pattern.compile("(?m)(?:^|(?<=[:-]))%1$s|%1$s$".formatted("[ \u00a0\u200b\ufeff]+"));

    /** Go's parser takes a tab for a blank after a key, before a comment and at the end of a line. */
    private static final Pattern TABS = Pattern.compile("(?m)(?<=:)[ \\t]++|[ \\t]++(?=#|$)");

    private YamlText() {}

    /**
     * What a file holds; null if that is nothing.
     *
     * @throws IllegalArgumentException if it cannot be read; the message continues a sentence that begins with the file's name
     */
    public static @Nullable Object parse(ByteString file) {
        return parse(SavedText.decode(file));
    }

    /** The same of text that has no file. */
    public static @Nullable Object parse(String text) {
        return load(text, new Builder(), Yaml::load);
    }

    /**
     * Parses a file as Fabric v2.5 parses {@code core.yaml}: a repeated key has its last value, and only the first
     * document counts.
     *
     * @param written receives every scalar and list with its dotted key, also those that the result lacks
     */
    public static @Nullable Object parseLeniently(ByteString file, BiConsumer<String, Object> written) {
        Builder builder = new Builder();
        return load(SavedText.decode(file), builder, (yaml, text) -> {
            List<Node> documents = new ArrayList<>();
            yaml.composeAll(new StringReader(text)).forEach(documents::add);
            documents.forEach(document -> builder.dropRepeats("", document, written));
            return documents.isEmpty() ? null : builder.build(documents.get(0));
        });
    }

    private static @Nullable Object load(
            String text, Builder builder, BiFunction<Yaml, String, @Nullable Object> reading) {
        LoaderOptions options = new LoaderOptions();
        options.setAllowDuplicateKeys(false);
        DumperOptions unused = new DumperOptions();
        try {
            return reading.apply(
                    new Yaml(builder, new Representer(unused), unused, options, new AsTyped()),
                    withSpaces(TABS, withSpaces(BLANKS, text)));
        } catch (YAMLException e) {
            throw new IllegalArgumentException("is not YAML: " + e.getMessage(), e);
        }
    }

    private static String withSpaces(Pattern blanks, String text) {
        return blanks.matcher(text).replaceAll(found -> " ".repeat(found.group().length()));
    }

    /** Writes a result of {@link #parse}. Words such as {@code true} get no quotes, so Fabric reads them as flags. */
    public static String write(Object parsed) {
        LoaderOptions unused = new LoaderOptions();
        DumperOptions options = new DumperOptions();
        options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        return new Yaml(new SafeConstructor(unused), new Representer(options), options, unused, new AsTyped())
                .dump(parsed);
    }

    /** Whether a text stands for true or false, by the words that YAML has for them. */
    public static Optional<Boolean> flag(String text) {
        String word = text.strip().toLowerCase(Locale.ROOT);
        return TRUE.contains(word) || FALSE.contains(word) ? Optional.of(TRUE.contains(word)) : Optional.empty();
    }

    /** Builds values from nodes. */
    private static final class Builder extends SafeConstructor {
        Builder() {
            super(new LoaderOptions());
        }

        @Nullable
        Object build(Node node) {
            return constructDocument(node);
        }

        /** Leaves the last entry of each key in the mappings at and below a node. */
        void dropRepeats(String key, Node node, BiConsumer<String, Object> written) {
            if (node.isTwoStepsConstruction()) {
                throw new YAMLException("the anchor " + node.getAnchor() + " contains itself");
            }
            BiConsumer<String, Object> unreported = (name, value) -> {};
            if (node instanceof MappingNode mapping) {
                Map<Object, NodeTuple> last = new LinkedHashMap<>();
                for (NodeTuple entry : mapping.getValue()) {
                    boolean merges = entry.getKeyNode().getTag().equals(Tag.MERGE);
                    String name = entry.getKeyNode() instanceof ScalarNode scalar ? scalar.getValue() : "";
                    dropRepeats(
                            key.isEmpty() ? name : key + "." + name,
                            entry.getValueNode(),
                            merges ? unreported : written);
                    last.put(merges ? entry : name, entry);
                }
                mapping.setValue(new ArrayList<>(last.values()));
                return;
            }
            if (node instanceof SequenceNode list) {
                list.getValue().forEach(item -> dropRepeats(key, item, unreported));
            }
            Optional.ofNullable(build(node)).ifPresent(value -> written.accept(key, value));
        }
    }

    /** Knows nothing but text, nothing at all, and the key that takes over another mapping. */
    private static final class AsTyped extends Resolver {
        @Override
        protected void addImplicitResolvers() {
            addImplicitResolver(Tag.MERGE, MERGE, "<");
            addImplicitResolver(Tag.NULL, NULL, "~nN\0");
            addImplicitResolver(Tag.NULL, EMPTY, null);
        }
    }
}
