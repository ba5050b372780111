package dev.grapevine.cluster;

import com.google.protobuf.ByteString;
import dev.grapevine.data.Scope;
import dev.grapevine.node.Member;
import dev.grapevine.node.NodeRuntime;
import dev.grapevine.node.Subscription;
import dev.grapevine.node.Subscriptions;
import dev.grapevine.node.data.SharedData;
import dev.grapevine.node.data.SharedEvents;
import dev.grapevine.node.message.Messages;
import dev.grapevine.node.server.LaterResponses;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.admin.MemberEvent;
import dev.grapevine.proto.admin.MemberQuestion;
import dev.grapevine.proto.admin.MemberUse;
import dev.grapevine.proto.admin.MemberWord;
import dev.grapevine.proto.extension.ProgramMessage;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Lists members for administrators, and asks and tells them things. */
record MemberCalls(NodeRuntime<?> runtime, Roster roster, Scope scope) {
    void use(MemberUse wanted, BooleanSupplier mayStay, StreamObserver<MemberWord> client) {
        if (wanted.hasInOrganisation()) {
            Scope own = Scope.organisation(
                    runtime.parts().member().gossip().ports().self().mspId());
            new MemberCalls(runtime, roster, own).use(wanted.getInOrganisation(), mayStay, client);
            return;
        }
        if (wanted.hasWatch()) {
            watch(wanted.getWatch(), mayStay, (ServerCallStreamObserver<MemberWord>) client);
            return;
        }
        if (wanted.hasLease()) {
            new LeaseCalls(runtime, scope).use(wanted.getLease(), (ServerCallStreamObserver<MemberWord>) client);
            return;
        }
        CompletableFuture<List<MemberWord>> words = switch (wanted.getUseCase()) {
            case LIST ->
                runtime.ask(parts -> Stream.concat(Stream.of(roster.self()), others(parts.member()).stream())
                        .map(MemberCalls::word)
                        .map(MemberWord.Builder::build)
                        .toList());
            case ASK -> ask(wanted.getAsk());
            case PUBLISH -> publish(wanted.getPublish());
            default -> throw new IllegalArgumentException("this node does not support the requested operation");
        };
        LaterResponses.after(client, words, all -> {
            all.forEach(client::onNext);
            client.onCompleted();
        });
    }

    private List<ClusterMember> others(Member self) {
        return roster.others().stream()
                .filter(other -> self.data().isIn(scope, other.id()))
                .toList();
    }

    private static MemberWord.Builder word(ClusterMember member) {
        return MemberWord.newBuilder()
                .setMember(member.name())
                .setAddress(member.address())
                .putAllProperties(member.properties());
    }

    private CompletableFuture<List<MemberWord>> ask(MemberQuestion question) {
        ProgramMessage message = Messages.message(question.getTopic(), question.getValue());
        return runtime.<List<MemberWord>>begin((parts, answers) -> {
            List<ClusterMember> others = others(parts.member());
            parts.member()
                    .messages()
                    .ask(
                            others.stream().map(ClusterMember::id).toList(),
                            message,
                            Duration.ofMillis(question.getTimeout()),
                            said -> answers.complete(others.stream()
                                    .map(member -> answer(member, Objects.requireNonNull(said.get(member.id()))))
                                    .toList()));
        });
    }

    private static MemberWord answer(ClusterMember member, Verdict<ByteString> said) {
        return word(member)
                .setValue(said.accepted().orElse(ByteString.EMPTY))
                .setFault(said.isAccepted() ? "" : said.rejection().detail())
                .build();
    }

    private SharedEvents events(String name) {
        return new SharedData(runtime, new Subscriptions<>(runtime), scope).events(name);
    }

    private CompletableFuture<List<MemberWord>> publish(MemberEvent event) {
        return events(event.getName())
                .publish(event.getValue(), Duration.ofMillis(event.getTimeToLive()))
                .thenApply(published -> List.of());
    }

    private void watch(String name, BooleanSupplier mayStay, ServerCallStreamObserver<MemberWord> client) {
        Subscription events = events(name).watch(Runnable::run, event -> {
            if (!mayStay.getAsBoolean()) {
                client.onError(Status.PERMISSION_DENIED
                        .withDescription("the client's certificate has expired")
                        .asException());
            } else if (client.isReady()) {
                client.onNext(MemberWord.newBuilder().setValue(event.value()).build());
            } else {
                client.onError(Status.RESOURCE_EXHAUSTED
                        .withDescription("events arrive faster than the client reads them")
                        .asException());
            }
        });
        events.onLoss(count -> {
            events.close();
            client.onError(Status.RESOURCE_EXHAUSTED
                    .withDescription("events arrive faster than they can be sent")
                    .asException());
        });
        client.setOnCloseHandler(events::close);
        client.setOnCancelHandler(events::close);
    }
}
