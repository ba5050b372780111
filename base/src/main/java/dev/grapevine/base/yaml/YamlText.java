package dev.grapevine.base.yaml;

import com.google.protobuf.ByteString;
import dev.grapevine.base.files.SavedText;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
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
        return parse(SavedText.decodeStrictly(file));
    }

    /** The same of text that has no file. */
    public static @Nullable Object parse(String text) {
        return load(text, new Builder(), Yaml::load);
    }

    /**
     * Parses a file as Fabric v2.5 parses {@code core.yaml}: a repeated key has its last value, and only the first
     * document counts.
     *
     * @param replaced receives each value that a repeated key has replaced, with its dotted key, and each further document with the empty key
     */
    public static @Nullable Object parseLeniently(ByteString file, BiConsumer<String, Object> replaced) {
        Builder builder = new Builder();
        return load(SavedText.decodeStrictly(file), builder, (yaml, text) -> {
            List<Node> documents = new ArrayList<>();
            yaml.composeAll(new StringReader(text)).forEach(documents::add);
            // An alias shares its anchor's mapping, so the repeats are found under all their keys before any is
            // removed.
            List<Repeat> repeats = new ArrayList<>();
            documents.forEach(document -> findRepeats("", document, repeats));
            repeats.forEach(repeat -> repeat.mapping().getValue().remove(repeat.entry()));
            BiConsumer<String, Node> report = (key, node) ->
                    Optional.ofNullable(builder.build(node)).ifPresent(value -> replaced.accept(key, value));
            repeats.forEach(repeat -> report.accept(repeat.key(), repeat.entry().getValueNode()));
            documents.stream().skip(1).forEach(further -> report.accept("", further));
            return documents.isEmpty() ? null : builder.build(documents.get(0));
        });
    }

    /** An entry that a later one of the same mapping replaces. */
    private record Repeat(String key, MappingNode mapping, NodeTuple entry) {}

    private static void findRepeats(String key, Node node, List<Repeat> lost) {
        if (node.isTwoStepsConstruction()) {
            throw new YAMLException("the anchor " + node.getAnchor() + " contains itself");
        }
        if (node instanceof SequenceNode list) {
            list.getValue().forEach(item -> findRepeats(key, item, lost));
        } else if (node instanceof MappingNode mapping) {
            Map<String, NodeTuple> last = new HashMap<>();
            for (NodeTuple entry : mapping.getValue()) {
                String below = key;
                if (entry.getKeyNode() instanceof ScalarNode name
                        && !name.getTag().equals(Tag.MERGE)) {
                    below = key.isEmpty() ? name.getValue() : key + "." + name.getValue();
                    NodeTuple earlier = last.put(below, entry);
                    if (earlier != null) {
                        lost.add(new Repeat(below, mapping, earlier));
                    }
                }
                findRepeats(below, entry.getValueNode(), lost);
            }
        }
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
