package dev.grapevine.ledger;

import dev.grapevine.ledger.form.UndecidableException;
import dev.grapevine.ledger.store.Dispute;

/** Fabric's releases disagree on a block, and either no release is named or the named one refuses the block. The catcher adds the remedy. */
public final class DisputedException extends UndecidableException {
    private static final long serialVersionUID = 1L;

    private final transient Dispute dispute;

    DisputedException(Dispute dispute) {
        super("Fabric's releases disagree: " + dispute);
        this.dispute = dispute;
    }

    public Dispute dispute() {
        return dispute;
    }
}
