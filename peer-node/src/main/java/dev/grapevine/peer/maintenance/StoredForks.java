package dev.grapevine.peer.maintenance;

import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.replication.agreement.DisagreementFile;

/** Makes a fork known while its ledger is closed, so that it restricts a backup, and a snapshot that resumes at the opening. */
public final class StoredForks {
    private StoredForks() {}

    /** Sets the condition of a channel that is not open from its stored disagreements, and returns them. */
    public static DisagreementFile report(LedgerDirectory ledgers, ChannelId channel, MspId ownOrganisation) {
        DisagreementFile stored = DisagreementFile.in(ledgers.directory(channel));
        ledgers.lifecycles().of(channel).conditions().set(Condition.FORKED, stored.fork(ownOrganisation));
        return stored;
    }
}
