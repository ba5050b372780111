package dev.grapevine.node.config;

import dev.grapevine.base.settings.IdentityKeys;
import dev.grapevine.base.settings.Key;
import dev.grapevine.base.settings.SettingValues;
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
    private final Settings settings;
    private final boolean usesToken;

    private BccspReader(Settings settings, boolean usesToken) {
        this.settings = settings;
        this.usesToken = usesToken;
    }

    /** Reads the keys; the settings have the faults afterwards. */
    public static KeySource read(Settings settings) {
        String provider = settings.get(IdentityKeys.BCCSP_DEFAULT);
        boolean usesToken = provider.equalsIgnoreCase("PKCS11");
        if (!usesToken && !provider.equalsIgnoreCase("SW")) {
            settings.fault(IdentityKeys.BCCSP_DEFAULT, provider, "it must be SW or PKCS11");
        }
        KeySource files = new KeySource.KeyFiles(settings.get(IdentityKeys.KEY_STORE));
        KeySource token = new BccspReader(settings, usesToken).token();
        return usesToken ? token : files;
    }

    /** Returns whether a key describes the source of the signing key. */
    public static boolean reads(Key<?> key) {
        return key.name().startsWith("peer.BCCSP.");
    }

    /** Sets the keys that describe a source, so that an application can change a single one. */
    public static SettingValues withKeysOf(KeySource source, SettingValues values) {
        if (source instanceof Pkcs11Settings token) {
            return values.with(IdentityKeys.BCCSP_DEFAULT, "PKCS11")
                    .with(IdentityKeys.LIBRARY, token.library())
                    .with(IdentityKeys.LABEL, token.label())
                    .with(IdentityKeys.PIN, token.pin())
                    .with(IdentityKeys.ALT_ID, token.altId().orElse(""))
                    .with(
                            IdentityKeys.KEY_IDS,
                            token.keyIds().entrySet().stream()
                                    .map(id -> Map.of("SKI", id.getKey(), "ID", id.getValue()))
                                    .toList());
        }
        if (source instanceof KeySource.KeyFiles files) {
            return values.with(IdentityKeys.KEY_STORE, files.directory());
        }
        return values;
    }

    private Pkcs11Settings token() {
        return new Pkcs11Settings(
                required(IdentityKeys.LIBRARY, "the path of the HSM's PKCS#11 library"),
                required(IdentityKeys.LABEL, "the label of the token"),
                required(IdentityKeys.PIN, "the user PIN of the token"),
                keyIds(),
                Optional.of(settings.get(IdentityKeys.ALT_ID)).filter(id -> !id.isEmpty()));
    }

    private String required(Key<String> key, String meaning) {
        String value = settings.get(key);
        if (value.isEmpty() && usesToken) {
            settings.fault(key, "", "it must be " + meaning + ", because " + IdentityKeys.BCCSP_DEFAULT + " is PKCS11");
        }
        return value;
    }

    /** A file has a list of mappings with {@code SKI} and {@code ID}. A variable has {@code SKI ID,SKI ID}. */
    private Map<String, String> keyIds() {
        Object value = settings.get(IdentityKeys.KEY_IDS);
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
                settings.warn(IdentityKeys.KEY_IDS + " has the entry '" + entry
                        + "', which is ignored: it must have an SKI of 64 hexadecimal digits, and an ID");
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
