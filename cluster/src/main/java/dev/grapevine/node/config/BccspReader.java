package dev.grapevine.node.config;

import dev.grapevine.crypto.msp.KeySource;
import dev.grapevine.crypto.pkcs11.Pkcs11Settings;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the keys below {@code peer.BCCSP}, which say where the key of the enrollment certificate is. */
public final class BccspReader {
    static final String PIN = "peer.BCCSP.PKCS11.Pin";

    private static final String PROVIDER = "peer.BCCSP.Default";
    private static final String KEY_IDS = "peer.BCCSP.PKCS11.KeyIds";

    private final Settings settings;
    private final boolean usesToken;

    private BccspReader(Settings settings, boolean usesToken) {
        this.settings = settings;
        this.usesToken = usesToken;
    }

    /** Reads the keys; the settings have the faults afterwards. */
    public static KeySource read(Settings settings) {
        String provider = settings.text(PROVIDER, "SW");
        boolean usesToken = provider.equalsIgnoreCase("PKCS11");
        if (!usesToken && !provider.equalsIgnoreCase("SW")) {
            settings.fault(PROVIDER, provider, "it must be SW or PKCS11");
        }
        KeySource files = new KeySource.KeyFiles(settings.path("peer.BCCSP.SW.FileKeyStore.KeyStore"));
        KeySource token = new BccspReader(settings, usesToken).token();
        return usesToken ? token : files;
    }

    private Pkcs11Settings token() {
        return new Pkcs11Settings(
                required("peer.BCCSP.PKCS11.Library", "the path of the HSM's PKCS#11 library"),
                required("peer.BCCSP.PKCS11.Label", "the label of the token"),
                required(PIN, "the user PIN of the token"),
                keyIds(),
                Optional.of(settings.text("peer.BCCSP.PKCS11.AltID", "")).filter(id -> !id.isEmpty()));
    }

    /** The value is not stripped, because a PIN may contain blanks. */
    private String required(String key, String meaning) {
        String value = settings.raw(key).map(String::valueOf).orElse("");
        if (value.isEmpty() && usesToken) {
            settings.fault(key, "", "it must be " + meaning + ", because " + PROVIDER + " is PKCS11");
        }
        return value;
    }

    /** A file has a list of mappings with {@code SKI} and {@code ID}. A variable has {@code SKI ID,SKI ID}. */
    private Map<String, String> keyIds() {
        Object value = settings.raw(KEY_IDS).orElse(List.of());
        List<?> entries =
                value instanceof List<?> list ? list : List.of(value.toString().split(",", -1));
        Map<String, String> ids = new HashMap<>();
        for (Object entry : entries) {
            List<String> pair = pair(entry);
            if (pair.size() == 2
                    && pair.get(0).matches("\\p{XDigit}{64}")
                    && !pair.get(1).isEmpty()) {
                ids.put(pair.get(0).toLowerCase(Locale.ROOT), pair.get(1));
            } else if (usesToken && !String.join("", pair).isEmpty()) {
                settings.fault(KEY_IDS, entry, "each entry must have an SKI of 64 hexadecimal digits, and an ID");
            }
        }
        return ids;
    }

    private static List<String> pair(@Nullable Object entry) {
        if (!(entry instanceof Map<?, ?> mapping)) {
            return List.of(Objects.toString(entry, "").strip().split("\\s+", -1));
        }
        Map<String, String> fields = YamlTree.byKey();
        mapping.forEach((name, text) -> fields.put(String.valueOf(name), Objects.toString(text, "")));
        return List.of(fields.getOrDefault("SKI", ""), fields.getOrDefault("ID", ""));
    }
}
