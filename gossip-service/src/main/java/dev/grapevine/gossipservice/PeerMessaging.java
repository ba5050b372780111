package dev.grapevine.gossipservice;

import com.google.protobuf.ByteString;
import dev.grapevine.node.Member;
import dev.grapevine.node.NodeRuntime;
import dev.grapevine.node.Subscription;
import dev.grapevine.node.Subscriptions;
import dev.grapevine.node.message.Messages;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.api.OperationRefusedException;
import dev.grapevine.proto.extension.ProgramMessage;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;

/** Passes an application's messages and requests to and from the event loop. This class is thread-safe. */
final class PeerMessaging {
    private final NodeRuntime<?> runtime;

    PeerMessaging(NodeRuntime<?> runtime) {
        this.runtime = runtime;
    }

    void tell(PkiId to, ProgramMessage message) {
        runtime.send(parts -> parts.member().messages().tell(to, message));
    }

    CompletableFuture<ByteString> ask(PkiId whom, ProgramMessage message, Duration timeout) {
        return runtime.sends()
                .add(() -> runtime.begin((parts, response) -> {
                    if (!parts.member().discovery().ports().isExtended(whom)) {
                        throw new OperationRefusedException(
                                whom + " is unknown, or does not share Grapevine's extensions");
                    }
                    parts.member()
                            .messages()
                            .ask(
                                    List.of(whom),
                                    message,
                                    timeout,
                                    all -> Messages.settle(
                                            response, whom.toString(), Objects.requireNonNull(all.get(whom))));
                }));
    }

    Subscription listen(String topic, Executor executor, Function<PeerMessage, ByteString> handler) {
        return new Subscriptions<>(runtime)
                .<Request>topic(
                        topic,
                        executor,
                        (parts, heard) -> describe(parts.member(), heard),
                        request -> request.serve(handler),
                        Request::size);
    }

    private static Optional<Request> describe(Member member, Messages.Heard heard) {
        return member.identities()
                .organisationOf(heard.from().pkiId())
                .map(organisation ->
                        new Request(new PeerMessage(heard.value(), heard.from(), organisation), heard.answer()));
    }

    private record Request(PeerMessage message, Consumer<Verdict<ByteString>> done) {
        long size() {
            return (long) message.value().size() + message.from().metadata().size();
        }

        void serve(Function<PeerMessage, ByteString> handler) {
            Verdict<ByteString> response = Verdict.rejected("failed", "failed to respond; see its log");
            try {
                response = Verdict.accepted(handler.apply(message));
            } finally {
                done.accept(response);
            }
        }
    }
}
