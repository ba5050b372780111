package dev.grapevine.chaincode.connection;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** What a peer fills into the addresses of chaincode services, so that several peers can install one package. */
public final class TemplateValues {
    private static final String VARIABLE = "CHAINCODE_AS_A_SERVICE_BUILDER_CONFIG";

    private TemplateValues() {}

    /**
     * Reads the variable that Fabric's builder for such chaincodes reads: a JSON object of texts.
     *
     * @throws IOException if the variable holds anything else
     */
    public static Map<String, String> of(Map<String, String> environment) throws IOException {
        Map<String, String> values = new HashMap<>();
        String text = environment.getOrDefault(VARIABLE, "");
        if (text.isBlank()) {
            return values;
        }
        try (JsonParser parser = new JsonFactory().createParser(text)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                throw new IOException("not an object");
            }
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                String name = parser.currentName();
                parser.nextToken();
                values.put(name, parser.getText());
                parser.skipChildren();
            }
        } catch (IOException e) {
            throw new IOException(
                    VARIABLE + " must be a JSON object such as {\"peername\":\"peer0\"}: " + e.getMessage(), e);
        }
        return values;
    }
}
