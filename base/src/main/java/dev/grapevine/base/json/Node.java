package dev.grapevine.base.json;

import java.util.List;

/**
 * A parsed value.
 *
 * @param offset where the value begins in the document
 * @param key the value's key if it is a member of an object, and otherwise empty
 * @param scalar the contents of a string, or a number or literal as it is written
 * @param children the members or elements in the order of the document, including duplicate keys
 */
record Node(int offset, String key, GoJson.Kind kind, String scalar, List<Node> children) {
    /** Errors do not quote longer values, which may be private keys. */
    static final int MAX_QUOTED = 24;
}
