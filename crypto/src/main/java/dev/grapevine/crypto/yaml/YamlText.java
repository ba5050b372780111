package dev.grapevine.crypto.yaml;

import com.google.protobuf.ByteString;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;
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
        LoaderOptions options = new LoaderOptions();
        options.setAllowDuplicateKeys(false);
        DumperOptions unused = new DumperOptions();
        try {
            String typed = BLANKS.matcher(text)
                    .replaceAll(blanks -> " ".repeat(blanks.group().length()));
            return new Yaml(new SafeConstructor(options), new Representer(unused), unused, options, new AsTyped())
                    .load(typed);
        } catch (YAMLException e) {
            throw new IllegalArgumentException("is not YAML: " + e.getMessage(), e);
        }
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
