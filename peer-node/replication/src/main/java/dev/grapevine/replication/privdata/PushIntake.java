package dev.grapevine.replication.privdata;

import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.ledger.privatedata.Kept;
import dev.grapevine.ledger.privatedata.PrivateLedger;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import org.jspecify.annotations.Nullable;

/**
 * Takes the sets that endorsers push. An endorser counts each acknowledgement without an error as a copy, so the acknowledgement
 * waits until the set is durable.
 */
final class PushIntake {
    private final PrivateDataContext context;
    private final PrivateLedger ledger;
    private final Relay relay;

    PushIntake(PrivateDataContext context, PrivateLedger ledger, Relay relay) {
        this.context = context;
        this.ledger = ledger;
        this.relay = relay;
    }

    void take(ReceivedMessage received) {
        PrivateWriteSet set =
                PrivateWriteSet.of(received.message().message().getPrivateData().getPayload());
        if (set.writes().isEmpty()) {
            // A Go peer does not answer either.
            context.count("empty");
        } else if (set.transaction().isEmpty()) {
            refuse(received, new Rejection("no-transaction", "the private data names no transaction"));
        } else {
            Runnable release = received.hold();
            context.<Verdict<Kept>>call(
                    answer -> ledger.keep(set, received.sender().pkiId().bytes(), answer), (verdict, failure) -> {
                        release.run();
                        conclude(received, set, verdict, failure);
                    });
        }
    }

    private void conclude(
            ReceivedMessage received,
            PrivateWriteSet set,
            @Nullable Verdict<Kept> verdict,
            @Nullable Throwable failure) {
        if (verdict == null) {
            context.refuse("the local ledger", new Rejection("private-data-not-stored", String.valueOf(failure)));
            received.acknowledge("private data could not be stored");
        } else if (!verdict.isAccepted()) {
            refuse(received, verdict.rejection());
        } else {
            relay.pass(set, verdict.value(), received.sender().pkiId(), () -> received.acknowledge(""));
        }
    }

    private void refuse(ReceivedMessage received, Rejection why) {
        context.refuse(received.sender(), why);
        received.acknowledge(why.toString());
    }
}
