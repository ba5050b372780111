package dev.grapevine.laboratory.recording;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;

/** Thrown at the first thing that is not as it was recorded. */
final class Difference extends RuntimeException {
    private static final long serialVersionUID = 1;

    private static final int SHOWN = 300;

    Difference(String what, String here, String recorded) {
        super(what + ": " + here + " here, " + recorded + " in the recording", null, false, false);
    }

    static void requireEqual(String what, Object here, Object recorded) {
        if (!here.equals(recorded)) {
            throw new Difference(what, text(here), text(recorded));
        }
    }

    static void require(boolean same, String what, Object here, Object recorded) {
        if (!same) {
            throw new Difference(what, text(here), text(recorded));
        }
    }

    private static String text(Object value) {
        String text = value instanceof ByteString bytes ? "'" + bytes.toStringUtf8() + "'" : "'" + value + "'";
        return Printable.of(text.length() > SHOWN ? text.substring(0, SHOWN) + "…" : text);
    }
}
