package dev.grapevine.base.settings;

import dev.grapevine.base.Check;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The declaration of a configuration key. Parsing, defaults, bounds and the manual all follow from it.
 *
 * @param <T> the type of the key's value
 */
public final class Key<T> {
    /** The syntax of a value. The methods of {@link Section} describe each type. */
    public enum Type {
        TEXT,
        WORD,
        FLAG,
        DURATION,
        COUNT,
        LIMIT,
        SIZE,
        NUMBER,
        LIST,
        PATH,
        OPTIONAL_PATH,
        PATHS,
        CHILDREN,
        MAPPINGS,
        VERBATIM
    }

    /** How a key compares with Fabric. */
    public enum Treatment {
        /** The key has the effect that it has in Fabric. */
        SAME,
        /** The effect or the default differs, and the description says how. */
        DIFFERENT,
        /** Fabric has no such key, so an invalid value is always refused. */
        ADDED,
        /** The key has no effect. */
        IGNORED
    }

    /** A rule that applies to only a few keys. */
    public enum Trait {
        /** The value is never shown. */
        SECRET,
        /** The key protects or keeps data, so a misspelling of it and an unreadable value are refused. */
        PROTECTION,
        /** An invalid value causes only a warning, because the peer may never need it. */
        LENIENT,
        /** An empty variable overrides the file. */
        CLEARABLE,
        /** The duration need not be positive. */
        MAY_BE_ZERO
    }

    private final Draft<T> declared;
    private final Treatment treatment;
    private final String description;

    private Key(Draft<T> declared, Treatment treatment, String description) {
        this.declared = declared;
        this.treatment = treatment;
        this.description = description;
    }

    /** Returns the dotted name. A name that ends in {@code .*} covers the undeclared keys below it. */
    public String name() {
        return declared.name;
    }

    public boolean isWildcard() {
        return name().endsWith(".*");
    }

    public Section section() {
        return declared.section;
    }

    public Type type() {
        return declared.type;
    }

    public Treatment treatment() {
        return treatment;
    }

    /** Returns the key's meaning in Markdown. */
    public String description() {
        return description;
    }

    public boolean is(Trait trait) {
        return declared.traits.contains(trait);
    }

    /** Returns the value that applies if no key is set. */
    public T defaultValue() {
        return defaultAmong(SettingValues.DEFAULTS);
    }

    /** Returns the value that applies if this key is unset, which may depend on other keys. */
    public T defaultAmong(ValueSource others) {
        return declared.fallback.apply(others);
    }

    /** Returns the default as a file would have it, unless it is empty or depends on other keys. */
    public Optional<String> defaultText() {
        return Optional.ofNullable(declared.defaultText);
    }

    /** Returns the manual's words for a default that is no literal value. */
    public Optional<String> defaultNote() {
        return Optional.ofNullable(declared.defaultNote);
    }

    /** Returns the default under {@code peer node start}, if it differs. */
    public Optional<String> goPeerDefault() {
        return Optional.ofNullable(declared.goPeerDefault);
    }

    /** Returns the value in the peer image's {@code core.yaml}, if it differs from {@link #defaultText}. */
    public Optional<String> imageValue() {
        return Optional.ofNullable(declared.imageValue);
    }

    /** Returns the flag without which nothing is reported about this key. */
    public Optional<Key<Boolean>> condition() {
        return Optional.ofNullable(declared.condition);
    }

    /** Returns the permitted words, or nothing if the key's user checks the word. */
    public List<String> choices() {
        return declared.choices;
    }

    public int minimum() {
        return declared.minimum;
    }

    public int maximum() {
        return declared.maximum;
    }

    /** Throws an {@link IllegalArgumentException} that names this key if the value is out of bounds. */
    public void checkBounds(Object value) {
        if (value instanceof Duration duration && !is(Trait.MAY_BE_ZERO)) {
            Check.positive(name(), duration);
        } else if (value instanceof Integer number && maximum() < Integer.MAX_VALUE) {
            Check.between(name(), number, minimum(), maximum());
        } else if (value instanceof Integer number) {
            Check.atLeast(name(), number, minimum());
        }
    }

    @Override
    public String toString() {
        return name();
    }

    /** An unfinished declaration. {@link #same}, {@link #different} or {@link #added} adds it to its section. */
    public static final class Draft<T> {
        private final Section section;
        private final String name;
        private final Type type;
        private final Set<Trait> traits = EnumSet.noneOf(Trait.class);
        private final @Nullable String defaultText;
        private Function<ValueSource, T> fallback;
        private @Nullable String defaultNote;
        private @Nullable String goPeerDefault;
        private @Nullable String imageValue;
        private @Nullable Key<Boolean> condition;
        private List<String> choices = List.of();
        private int minimum = 1;
        private int maximum = Integer.MAX_VALUE;

        Draft(Section section, String name, Type type, T defaultValue, @Nullable String defaultText) {
            this.section = section;
            this.name = name;
            this.type = type;
            this.defaultText = defaultText;
            this.fallback = others -> defaultValue;
        }

        /** Computes the default from other keys of the same section. */
        Draft<T> derived(Function<ValueSource, T> rule) {
            fallback = rule;
            return this;
        }

        /** Replaces the default while a flag of the same section is false. */
        Draft<T> defaultWithout(Key<Boolean> flag, T value) {
            Function<ValueSource, T> usual = fallback;
            return derived(others -> others.get(flag) ? usual.apply(others) : value);
        }

        Draft<T> defaultNote(String words) {
            defaultNote = words;
            return this;
        }

        Draft<T> goPeerDefault(String text) {
            goPeerDefault = text;
            return this;
        }

        Draft<T> inImage(String text) {
            imageValue = text;
            return this;
        }

        Draft<T> onlyIf(Key<Boolean> flag) {
            condition = flag;
            return this;
        }

        Draft<T> oneOf(String... words) {
            choices = List.of(words);
            return this;
        }

        Draft<T> atLeast(int bound) {
            minimum = bound;
            return this;
        }

        Draft<T> atMost(int bound) {
            maximum = bound;
            return this;
        }

        Draft<T> trait(Trait trait) {
            traits.add(trait);
            return this;
        }

        Key<T> same(String description) {
            return declare(Treatment.SAME, description);
        }

        Key<T> different(String description) {
            return declare(Treatment.DIFFERENT, description);
        }

        Key<T> added(String description) {
            return declare(Treatment.ADDED, description);
        }

        Key<T> declare(Treatment treatment, String description) {
            return section.add(new Key<>(this, treatment, description));
        }
    }
}
