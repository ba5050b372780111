package dev.grapevine.interop.validation;

import static dev.grapevine.interop.validation.Cases.ORG1;
import static dev.grapevine.interop.validation.Cases.hex;
import static dev.grapevine.interop.validation.Cases.shop;
import static dev.grapevine.interop.validation.Cases.text;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.state.Height;
import java.util.List;

/** Keys and values that a peer with CouchDB may refuse. A reserved member makes a write invalid only if Go takes the value for a JSON object. */
record CouchDbCases(Cases cases) {

    /** JSON values and near misses, one a line. */
    private static final String VALUES = """
        true
        false
        null
        nul
        True
        NaN
        -0
        01
        -
        +1
        1.
        .5
        1.25e+10
        1E-2
        1e
        1e5
        1.7976931348623157e308
        1.7976931348623159e308
        1e-999
        [1e999]
        ""
        "\\"\\\\\\/\\b\\f\\n\\r\\t\\u00e9\\ud800"
        "\\x"
        "\\u12g4"
        'a'
        []
        {}
        [ 1 , [ ] , { "a" : 1 , "b" : { } } ]
        [1,]
        [1}
        {"a" 1}
        {1:1}
        """;

    /** Whole values, one a line. */
    private static final String DOCUMENTS = """
        {"_id":1,"_rev":2}
        {"~version":1}
        {"~other":1}
        {"\\u005fid":1}
        {"\\u007eversion":1}
        {"\\/_":1,"\\n_":2}
        {"inner":{"_id":1}}
        {}
        {"":1}
        [{"_id":1}]
        "_id"
        12
        null
        {"_id":1
        {"_id":1]
        {"_id" 1}
        {"_id":1,}
        {"_id":
        {"_id":1}{}
        {"_id
        """;

    void add() {
        cases.block("the empty key", shop().write("", "1"));
        cases.block(
                "a key that begins with an underscore, written and deleted",
                shop().write("_key", "1"),
                shop().delete("_key"));
        ChaincodeChanges deletion = shop().write("key", "{\"_id\":1}");
        deletion.keys().getWritesBuilder(0).setIsDelete(true);
        cases.block("a deletion with a reserved member in its value", deletion);
        cases.block("a reserved key and a stale read", shop().write("_key", "1").read("missing", new Height(1, 0)));
        DOCUMENTS.lines().forEach(document -> value("the value " + document, text(document)));
        VALUES.lines().forEach(value -> member(value, text(value)));
        member("a string with a tab", text("\"\t\""));
        member("a string that is not UTF-8", hex("22 ff 22"));
        for (int digits : List.of(309, 310)) {
            member("an integer of " + digits + " digits", text("1".repeat(digits)));
        }
        for (int depth : List.of(9_999, 10_000)) {
            member("arrays nested " + depth + " deep", text("[".repeat(depth) + "]".repeat(depth)));
        }
        value("a reserved member within white space", text(" \t\r\n{ \"_id\" : 1 } \n"));
        value("a reserved member after a form feed", text("\f{\"_id\":1}"));
        value("a reserved member after a byte order mark", text("\uFEFF{\"_id\":1}"));
        normalForms();
    }

    private void value(String description, ByteString value) {
        cases.block(description, shop().write("key" + cases.next(0).block(), value));
    }

    private void member(String description, ByteString value) {
        value(
                "a reserved member with the value " + description,
                text("{\"~version\":").concat(value).concat(text("}")));
    }

    /** A change of metadata alone makes the peer read the value back from CouchDB, and hash it in that form. */
    private void normalForms() {
        List<String> documents = List.of(
                "{ \"b\": 1.0, \"a\": [1e2, 12345678901234567890, -0, 0.1e-6] }",
                "{\"a\":\"<\\u00e9\\/\\u2028\\ud800>\",\"b\":1,\"b\":{\"z\":1,\"y\":2}}",
                "[ 1 ]");
        for (String document : documents) {
            String key = "key" + cases.next(0).block();
            cases.block("writes " + document, shop().write(key, document));
            cases.block(
                    "changes only its metadata, beside another write",
                    shop().setPolicy(key, ORG1).write(key + "b", document));
        }
        cases.block(
                "writes a document and then its metadata",
                shop().write("both", documents.get(0)),
                shop().setPolicy("both", ORG1));
        cases.snapshot();
    }
}
