package dev.grapevine.crypto.policy;

import java.util.List;
import org.hyperledger.fabric.protos.common.MSPPrincipal;

/** The signatures that a policy asks for, so that they can be collected. */
public sealed interface Demand {
    /** The signature of one identity that is what the principal demands. */
    record SignedBy(MSPPrincipal principal) implements Demand {}

    /**
     * At least so many of the parts, each with signatures of its own.
     *
     * @param needed zero or less if nobody has to sign; more than there are parts if nothing suffices
     */
    record OutOf(int needed, List<Demand> parts) implements Demand {}

    /** Stands for a policy that the configuration lacks. No signatures satisfy it. */
    record Missing(String path) implements Demand {}

    /** Stands for a policy that is nested too deeply to be described or planned for. */
    record TooDeep() implements Demand {}
}
