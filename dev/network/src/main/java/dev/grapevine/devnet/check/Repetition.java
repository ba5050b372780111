package dev.grapevine.devnet.check;

import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.devnet.support.Outcomes;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The result of repeating all calls of a transaction in spare processes.
 *
 * @param subject names the first call that was not the same, or else the client's call, at the beginning of a sentence
 * @param outcome the outcome of that call
 * @param rehearsalPassed whether the contracts have accepted every call of the rehearsal
 */
record Repetition(String subject, Replay.Outcome outcome, boolean rehearsalPassed) {
    private static final String CLIENTS_CALL = "The function";

    /** A recorded call, and the process that repeats it. */
    record Call(Transcript transcript, boolean isCallee, ChaincodeStream spare) {}

    /**
     * Repeats the calls after a rehearsal, without which a spare's variables would count just as the endorsers' do. The rehearsal is like a
     * proposal that only one peer gets. It has its own transaction ID, because a correct contract may cache its writes under that ID.
     */
    static Repetition of(List<Call> calls) throws IOException {
        boolean rehearsalPassed = true;
        for (Call call : calls) {
            Replay.Ending ending =
                    replay(call, call.transcript().withAnotherId()).ending();
            rehearsalPassed &= ending == Replay.Ending.SAME || ending == Replay.Ending.DIFFERENT;
        }
        Replay.Outcome overall = Replay.Outcome.UNKNOWN;
        Set<ChaincodeStream> diverged = new HashSet<>();
        for (Call call : calls) {
            // A later call of a contract may depend on what an earlier call has cached.
            Replay.Outcome outcome =
                    diverged.contains(call.spare()) ? Replay.Outcome.UNKNOWN : replay(call, call.transcript());
            if (outcome.difference().isPresent()) {
                return new Repetition(
                        call.isCallee()
                                ? "The called contract " + call.transcript().contract()
                                : CLIENTS_CALL,
                        outcome,
                        rehearsalPassed);
            } else if (outcome.ending() == Replay.Ending.UNKNOWN) {
                diverged.add(call.spare());
            } else if (!call.isCallee()) {
                overall = outcome;
            }
        }
        return new Repetition(CLIENTS_CALL, diverged.isEmpty() ? overall : Replay.Outcome.UNKNOWN, rehearsalPassed);
    }

    private static Replay.Outcome replay(Call call, Transcript transcript) throws IOException {
        return call.spare().isOpen()
                ? Outcomes.awaitUnlimited(Replay.run(transcript, call.isCallee(), call.spare()))
                : Replay.Outcome.UNKNOWN;
    }

    boolean is(Replay.Ending ending) {
        return outcome.ending() == ending;
    }

    /** Returns a sentence about the difference, which must exist. */
    String describe(String circumstance) {
        return subject + " ran twice with the same input and state" + circumstance + ", and "
                + outcome.difference().orElseThrow() + ".";
    }
}
