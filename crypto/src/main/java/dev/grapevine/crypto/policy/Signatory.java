package dev.grapevine.crypto.policy;

import org.hyperledger.fabric.protos.common.MSPPrincipal;

/** An identity whose signature has been found good, as policies see it. */
@FunctionalInterface
public interface Signatory {
    /** Whether this identity is valid and satisfies the principal. */
    boolean satisfies(MSPPrincipal principal);
}
