package dev.grapevine.base;

import java.time.Duration;

/** Refuses settings that make no sense, saying which key is wrong and what would be right. */
public final class Check {
    private Check() {}

    public static void positive(String key, Duration value) {
        if (value.isNegative() || value.isZero()) {
            throw wrong(key, value, "greater than zero");
        }
    }

    public static void atLeast(String key, long value, long least) {
        if (value < least) {
            throw wrong(key, value, "at least " + least);
        }
    }

    public static void between(String key, long value, long least, long most) {
        if (value < least || value > most) {
            throw wrong(key, value, "from " + least + " to " + most);
        }
    }

    /** The exception to throw where a setting is wrong in another way. */
    public static IllegalArgumentException wrong(String key, Object value, String right) {
        Object shown = value instanceof Duration duration ? GoDuration.text(duration) : value;
        return new IllegalArgumentException(key + " is " + shown + "; it must be " + right);
    }
}
