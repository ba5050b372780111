package dev.grapevine.base.settings;

import dev.grapevine.base.GoDuration;
import dev.grapevine.base.settings.Key.Draft;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The keys of one subject, which share a table in the manual. A section is complete once its class is initialised. */
public final class Section {
    private final String title;
    private final List<Key<?>> keys = new ArrayList<>();

    Section(String title) {
        this.title = title;
    }

    public String title() {
        return title;
    }

    /** Returns the keys in the order of their declaration. */
    public List<Key<?>> keys() {
        return Collections.unmodifiableList(keys);
    }

    <T> Key<T> add(Key<T> key) {
        keys.add(key);
        return key;
    }

    Draft<String> text(String name) {
        return new Draft<>(this, name, Key.Type.TEXT, "", null);
    }

    Draft<String> text(String name, String byDefault) {
        return literal(name, Key.Type.TEXT, byDefault);
    }

    /** Declares a text that keeps its surrounding blanks. */
    Draft<String> verbatim(String name) {
        return new Draft<>(this, name, Key.Type.VERBATIM, "", null);
    }

    /** Declares a text that is converted to lower case. */
    Draft<String> word(String name, String byDefault) {
        return literal(name, Key.Type.WORD, byDefault);
    }

    Draft<Boolean> flag(String name, boolean byDefault) {
        return literal(name, Key.Type.FLAG, byDefault);
    }

    /** Declares a positive duration, with a default in Go's syntax. */
    Draft<Duration> duration(String name, String byDefault) {
        return new Draft<>(
                this, name, Key.Type.DURATION, GoDuration.parse(byDefault).orElseThrow(), byDefault);
    }

    Draft<Duration> duration(String name, Function<ValueSource, Duration> byDefault) {
        return new Draft<>(this, name, Key.Type.DURATION, Duration.ZERO, null).derived(byDefault);
    }

    /** Declares a whole number, which is at least 1 unless {@link Draft#atLeast} sets another bound. */
    Draft<Integer> count(String name, int byDefault) {
        return literal(name, Key.Type.COUNT, byDefault);
    }

    /** Declares a count for which 0 means unlimited, which is read as {@link Integer#MAX_VALUE}. */
    Draft<Integer> limit(String name, int byDefault) {
        return new Draft<>(
                this,
                name,
                Key.Type.LIMIT,
                byDefault == 0 ? Integer.MAX_VALUE : byDefault,
                Integer.toString(byDefault));
    }

    /** Declares a number of bytes, which may have a unit. */
    Draft<Integer> size(String name, int byDefault) {
        return literal(name, Key.Type.SIZE, byDefault);
    }

    /** Declares a signed number of 64 bits without bounds. */
    Draft<Long> number(String name) {
        return new Draft<>(this, name, Key.Type.NUMBER, 0L, null);
    }

    Draft<Long> number(String name, long byDefault) {
        return literal(name, Key.Type.NUMBER, byDefault);
    }

    Draft<List<String>> list(String name) {
        return new Draft<>(this, name, Key.Type.LIST, List.of(), null);
    }

    /** Declares a path. A relative value starts at the directory of the file. */
    Draft<Optional<Path>> path(String name) {
        return new Draft<>(this, name, Key.Type.OPTIONAL_PATH, Optional.empty(), null);
    }

    Draft<Path> path(String name, String byDefault) {
        return new Draft<>(this, name, Key.Type.PATH, Path.of(byDefault), byDefault);
    }

    Draft<List<Path>> paths(String name) {
        return new Draft<>(this, name, Key.Type.PATHS, List.of(), null);
    }

    /** Declares all keys below a name that ends in {@code .*}. The value maps the rest of each name to its text. */
    Draft<Map<String, String>> children(String name) {
        return new Draft<>(this, name, Key.Type.CHILDREN, Map.of(), null);
    }

    /** Declares a list of mappings, which its user parses. The value is a YAML list or the text of a variable. */
    Draft<Object> mappings(String name) {
        return new Draft<>(this, name, Key.Type.MAPPINGS, List.of(), null);
    }

    /** Declares a key of Fabric that has no effect. */
    void ignored(String name, String reason) {
        text(name).declare(Key.Treatment.IGNORED, reason);
    }

    private <T> Draft<T> literal(String name, Key.Type type, T byDefault) {
        return new Draft<>(this, name, type, byDefault, byDefault.toString());
    }
}
