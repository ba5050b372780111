package dev.grapevine.crypto.sign;

import java.security.Provider;

/**
 * Those of Bouncy Castle's algorithms that Fabric's certificates and messages use. Its own provider lists thousands, which take a tenth
 * of a second to make and ten megabytes to keep.
 */
public final class BouncyCastle extends Provider {
    public static final Provider PROVIDER = new BouncyCastle();

    private static final long serialVersionUID = 1;
    private static final String CLASSES = "org.bouncycastle.jcajce.provider.asymmetric.";

    private BouncyCastle() {
        super("BC", "1", "signatures and keys of Bouncy Castle");
        put("KeyFactory.EC", CLASSES + "ec.KeyFactorySpi$EC");
        put("KeyFactory.RSA", CLASSES + "rsa.KeyFactorySpi");
        put("KeyFactory.Ed25519", CLASSES + "edec.KeyFactorySpi$Ed25519");

        put("Signature.Ed25519", CLASSES + "edec.SignatureSpi$Ed25519");
        put("Signature.NONEwithECDSA", CLASSES + "ec.SignatureSpi$ecDSAnone");
        put("Signature.SHA256withECDDSA", CLASSES + "ec.SignatureSpi$ecDetDSA256");
        put("Signature.SHA3-256withECDSA", CLASSES + "ec.SignatureSpi$ecDSASha3_256");
        put("Signature.SHA3-256withECDDSA", CLASSES + "ec.SignatureSpi$ecDetDSASha3_256");
        put("Signature.SHA1withECDSA", CLASSES + "ec.SignatureSpi$ecDSA");
        put("Signature.SHA1withRSA", CLASSES + "rsa.DigestSignatureSpi$SHA1");
        for (String bits : new String[] {"256", "384", "512"}) {
            String hash = "Signature.SHA" + bits;
            put(hash + "withECDSA", CLASSES + "ec.SignatureSpi$ecDSA" + bits);
            put(hash + "withRSA", CLASSES + "rsa.DigestSignatureSpi$SHA" + bits);
            put(hash + "withRSAandMGF1", CLASSES + "rsa.PSSSignatureSpi$SHA" + bits + "withRSA");
        }
    }
}
