package dev.grapevine.base.settings;

import java.nio.file.Path;
import java.util.Optional;

/** Declares the keys of a node's MSP and signing key. */
public final class IdentityKeys {
    public static final Section SECTION = new Section("Identity");

    public static final Key<String> LOCAL_MSP_ID =
            SECTION.text("peer.localMspId").defaultNote("required").same("MSP ID of this peer's organisation.");

    public static final Key<Path> MSP_CONFIG_PATH =
            SECTION.path("peer.mspConfigPath", "msp").same("Local MSP directory.");

    public static final Key<String> BCCSP_DEFAULT = SECTION.text("peer.BCCSP.Default", "SW")
            .trait(Key.Trait.PROTECTION)
            .different("`SW` for a key in a file, or `PKCS11` for [a key in an HSM](../operate/hsm.md). [A "
                    + "mistake stops the peer](#keys-that-protect-or-keep-data).");

    public static final Key<Optional<Path>> KEY_STORE = SECTION.path("peer.BCCSP.SW.FileKeyStore.KeyStore")
            .different("A directory that is searched for the key before `keystore` in the MSP directory. With "
                    + "this key, a Go peer searches only there, and ignores `PKCS11`.");

    public static final Key<String> LIBRARY =
            SECTION.verbatim("peer.BCCSP.PKCS11.Library").same("The path of the PKCS#11 library.");

    public static final Key<String> LABEL =
            SECTION.verbatim("peer.BCCSP.PKCS11.Label").different("The label of the token, which must not be empty.");

    public static final Key<String> PIN = SECTION.verbatim("peer.BCCSP.PKCS11.Pin")
            .trait(Key.Trait.SECRET)
            .different("The user PIN of the token, which must not be empty. The peer never shows it.");

    public static final Key<Object> KEY_IDS = SECTION.mappings("peer.BCCSP.PKCS11.KeyIds")
            .same("The `CKA_ID` of keys: a list of `SKI` and `ID`, or `SKI ID,SKI ID` in a variable.");

    public static final Key<String> ALT_ID = SECTION.text("peer.BCCSP.PKCS11.AltID")
            .same("The `CKA_ID` of a key that `KeyIds` does not list. Without it, the ID is the SKI.");

    static {
        SECTION.ignored("peer.localMspType", "Only X.509 identities are supported.");
        SECTION.ignored("peer.BCCSP.*", "The certificate determines the curve, and the peer creates no keys.");
    }

    private IdentityKeys() {}
}
