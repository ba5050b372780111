package dev.grapevine.ledger;

import java.security.Provider;
import java.security.SignatureException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.bouncycastle.jcajce.provider.asymmetric.ec.KeyFactorySpi;
import org.bouncycastle.jcajce.provider.asymmetric.ec.SignatureSpi;

/** This provider offers Bouncy Castle's ECDSA, and counts the work that the signature tables leave to it. */
final class CountingProvider extends Provider {
    private static final long serialVersionUID = 1;

    final AtomicInteger keys = new AtomicInteger();
    final AtomicInteger verifiedDigests = new AtomicInteger();

    /** A test sets this while keys earn their tables, which then costs no arithmetic. */
    volatile boolean acceptsAll;

    private CountingProvider() {
        super("counting", "1", "counts keys and verifications");
        offer("KeyFactory", "EC", () -> {
            keys.incrementAndGet();
            return new KeyFactorySpi.EC();
        });
        offer("Signature", "SHA256withECDSA", SignatureSpi.ecDSA256::new);
    }

    /** Tables are used only beside a provider that verifies digests, and this one does not. */
    static CountingProvider withoutTables() {
        return new CountingProvider();
    }

    static CountingProvider withTables() {
        CountingProvider provider = new CountingProvider();
        provider.offer("Signature", "NONEwithECDSA", () -> new SignatureSpi.ecDSAnone() {
            @Override
            protected boolean engineVerify(byte[] signature) throws SignatureException {
                provider.verifiedDigests.incrementAndGet();
                return provider.acceptsAll || super.engineVerify(signature);
            }
        });
        return provider;
    }

    private void offer(String type, String algorithm, Supplier<Object> engine) {
        putService(new Service(this, type, algorithm, "counted", null, null) {
            @Override
            public Object newInstance(Object parameter) {
                return engine.get();
            }
        });
    }
}
