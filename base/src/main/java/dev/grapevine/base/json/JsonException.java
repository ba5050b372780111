package dev.grapevine.base.json;

import java.io.IOException;

/** A JSON document is malformed or has a wrong value. The message names the document, the position and the cause. */
public final class JsonException extends IOException {
    private static final long serialVersionUID = 1L;

    JsonException(String message) {
        super(message);
    }
}
