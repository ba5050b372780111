package dev.grapevine.crypto.policy;

import dev.grapevine.proto.Rejection;
import java.util.List;
import java.util.Optional;

/** A demand on who has signed. */
public interface Policy {
    /**
     * Evaluates the policy over distinct identities whose signatures are good, in the order of the signatures.
     *
     * @return why it is not satisfied; empty if it is
     */
    Optional<Rejection> evaluate(List<? extends Signatory> signatories);

    /**
     * The signatures that satisfy the policy. Where sub-policies may count the same signature twice, as those of implicit meta policies may,
     * each is given signatures of its own, as Fabric does it.
     */
    Demand demand();

    /** Whether two releases of Fabric may evaluate this policy differently for the same valid signers. */
    default boolean dependsOnRelease() {
        return false;
    }

    /** A policy that nothing satisfies, in place of one that does not exist (as in Fabric, looking it up never fails). */
    static Policy missing(String name) {
        return new MissingPolicy(name);
    }
}
