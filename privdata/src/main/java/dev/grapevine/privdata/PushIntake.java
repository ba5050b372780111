package dev.grapevine.privdata;

import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.privdata.PrivateLedger.Kept;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.time.Call;
import org.hyperledger.fabric.protos.gossip.PrivatePayload;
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
        PrivatePayload set = received.message().message().getPrivateData().getPayload();
        if (set.getPrivateRwset().isEmpty()) {
            // A Go peer does not answer either.
            context.count("empty");
        } else if (set.getTxIdBytes().isEmpty()) {
            refuse(received, new Rejection("no-transaction", "it is of no transaction"));
        } else {
            Runnable release = received.hold();
            Call.<Verdict<Kept>>make(
                    context.scheduler()::execute,
                    answer -> ledger.keep(
                            set, received.sender().pkiId(), context.scheduler().wallTime(), answer),
                    (verdict, failure) -> {
                        release.run();
                        conclude(received, set, verdict, failure);
                    });
        }
    }

    private void conclude(
            ReceivedMessage received,
            PrivatePayload set,
            @Nullable Verdict<Kept> verdict,
            @Nullable Throwable failure) {
        if (verdict == null) {
            context.refuse("our disk", new Rejection("private-data-not-stored", String.valueOf(failure)));
            received.acknowledge("private data could not be stored");
        } else if (!verdict.isAccepted()) {
            refuse(received, verdict.rejection());
        } else {
            relay.pass(
                    PrivateWriteSet.of(set),
                    verdict.value(),
                    received.sender().pkiId(),
                    () -> received.acknowledge(""));
        }
    }

    private void refuse(ReceivedMessage received, Rejection why) {
        context.refuse(received.sender(), why);
        received.acknowledge(why.toString());
    }
}
