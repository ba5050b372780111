package dev.grapevine.crypto;

import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;

/** The result of verifying a block. */
public sealed interface BlockVerdict {
    /** It is good under the configuration in force. */
    record Verified(VerifiedBlock block) implements BlockVerdict {}

    /** The block is not what its sender claims, and the sender is to blame. */
    record Refused(Rejection why) implements BlockVerdict {}

    /**
     * Its metadata names a configuration block that has not been applied yet, so nobody can tell. Hold it (bounded) and
     * ask again once that block is applied; its sender is not to blame.
     *
     * @param lastConfig number of the configuration block it depends on
     */
    record Premature(long lastConfig) implements BlockVerdict {}

    /** The check itself went wrong, which is nobody's fault but ours; the block may be asked for again. */
    record Failed(String why) implements BlockVerdict {}

    /** The verified block, or why there is none. */
    default Verdict<VerifiedBlock> result() {
        if (this instanceof Verified verified) {
            return Verdict.accepted(verified.block());
        }
        if (this instanceof Refused refused) {
            return Verdict.rejected(refused.why());
        }
        return this instanceof Failed failed
                ? Verdict.rejected("verification-failed", failed.why())
                : Verdict.rejected("premature-block", "its configuration block has not been committed yet");
    }
}
