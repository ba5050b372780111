package dev.grapevine.chaincode.connection;

import com.google.protobuf.ByteString;
import dev.grapevine.base.json.GoJson;
import dev.grapevine.base.json.JsonException;
import dev.grapevine.chaincode.template.GoTemplate;
import dev.grapevine.chaincode.template.TemplateException;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The values that a peer fills into the templates of {@code connection.json}, so that several peers can install one package. */
public final class TemplateValues {
    /** The values of a peer on which the variable is not set. */
    public static final TemplateValues NONE = new TemplateValues(null, true);

    /** For a file that has no templates. */
    static final TemplateValues VERBATIM = new TemplateValues(null, false);

    private static final String VARIABLE = "CHAINCODE_AS_A_SERVICE_BUILDER_CONFIG";

    private final @Nullable Object data;
    private final boolean fills;

    private TemplateValues(@Nullable Object data, boolean fills) {
        this.data = data;
        this.fills = fills;
    }

    /**
     * Reads the environment variable that Fabric's builder for chaincode services reads.
     *
     * @throws JsonException if the variable holds anything but a JSON object
     */
    public static TemplateValues of(Map<String, String> environment) throws JsonException {
        String text = environment.getOrDefault(VARIABLE, "");
        if (text.isBlank()) {
            return NONE;
        }
        GoJson json = GoJson.parse(VARIABLE, ByteString.copyFromUtf8(text));
        if (json.kind() != GoJson.Kind.OBJECT && json.kind() != GoJson.Kind.NULL) {
            throw json.error("must be an object such as {\"peername\":\"peer0\"}");
        }
        return new TemplateValues(json.any(), true);
    }

    /** Whether the environment has values for templates. */
    public static boolean areIn(Map<String, String> environment) {
        return !environment.getOrDefault(VARIABLE, "").isBlank();
    }

    /** Returns the values of a variable that holds only strings. */
    public static TemplateValues ofStrings(Map<String, String> values) {
        return new TemplateValues(new TreeMap<>(values), true);
    }

    /** Returns a string of {@code connection.json} with its template filled in. */
    String fill(GoJson field) throws JsonException {
        try {
            return fills ? GoTemplate.execute(field.string(), data) : field.string();
        } catch (TemplateException e) {
            throw field.error("has a template that fails: " + e.getMessage() + "; " + this);
        }
    }

    /** Names the keys only, since the values may be private keys. */
    @Override
    public String toString() {
        return VARIABLE + (data instanceof Map<?, ?> map ? " has the keys " + map.keySet() : " is not set")
                + " on this peer";
    }
}
