package com.example;

import com.google.protobuf.ByteString;
import dev.grapevine.cluster.Answers;
import dev.grapevine.cluster.Cluster;
import dev.grapevine.cluster.ClusterBuilder;
import dev.grapevine.cluster.ClusterMember;
import dev.grapevine.cluster.TestIdentities;
import dev.grapevine.data.SetRule;
import dev.grapevine.data.lease.Lease;
import dev.grapevine.discovery.liveness.LivenessConfig;
import dev.grapevine.node.data.SharedMap;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

/** The Java blocks of cluster.md. */
abstract class ClusterExamples {
    private final Executor executor = Runnable::run;

    abstract void print(String line);

    abstract void serve();

    void start(Path identity, String address, String seed) {
        try (Cluster cluster = Cluster.of(identity, address).seeds(seed).start().join()) {
            cluster.onMessage("greeting", executor, message -> print(message.from().name() + " says hello"));
            cluster.onMembers(executor, change -> {
                print(change.member().name() + " has " + change.kind()); // JOINED, LEFT or UPDATED
                cluster.tell(change.member(), "greeting", ByteString.EMPTY);
            });
            serve();
        }
    }

    ByteString requests(Cluster cluster, ClusterMember member) {
        cluster.onQuestion("version", executor, question -> ByteString.copyFromUtf8("7"));

        ByteString one = cluster.ask(member, "version", ByteString.EMPTY, Duration.ofSeconds(10)).join();
        Answers all = cluster.ask(any -> true, "version", ByteString.EMPTY, Duration.ofSeconds(10)).join();
        all.missing().forEach((who, why) -> print(who.name() + " " + why));
        return one;
    }

    void events(Cluster cluster) {
        cluster.data().events("deploy").onEvent(executor, event -> print(event.value().toStringUtf8()));
        cluster.data().events("deploy").publish(ByteString.copyFromUtf8("version 8"), Duration.ofMinutes(1)).join();
    }

    void sharedData(Cluster cluster) {
        SharedMap routes = cluster.data().map("routes");
        routes.onChange(executor, change -> print(change.key()));
        routes.put("billing", ByteString.copyFromUtf8("10.0.0.9:80"), Duration.ofHours(1)).heldBy(2).join(); // two members have it

        cluster.data().own("load").put(ByteString.copyFromUtf8("70 %")).join(); // nobody else can change it
        cluster.data().set("banned", SetRule.ADDITION_WINS).add("mallory").join();
        cluster.data().counter("jobs").add(1).join();
    }

    void lease(Cluster cluster, List<String> voters) {
        Lease lease = cluster.data().leases(voters).take("nightly-report", Duration.ofMinutes(1)).join();
        if (lease.holds()) {
            print("reporting with token " + lease.token());
        }
    }

    ClusterBuilder options(Path identity, String address) {
        ClusterBuilder options = Cluster.of(identity, address)
                .listeningAt("0.0.0.0:7946") // in a container, where the address is that of the host
                .label("billing") // never meets a cluster with another label
                .properties(Map.of("role", "web", "zone", "a", "version", "7"))
                .admitting(member -> member.properties().containsKey("version"))
                .pace(LivenessConfig.wan()); // for round trips of some hundred milliseconds
        return options;
    }

    ClusterBuilder pauses(Path identity, String address) {
        ClusterBuilder patient = Cluster.of(identity, address)
                .pace(LivenessConfig.lan().withSuspicionTime(Duration.ofSeconds(10)));
        return patient;
    }

    List<Cluster> identities(Path directory) throws Exception {
        TestIdentities identities = TestIdentities.create(directory, "web1", "web2");
        Cluster first = Cluster.of(identities.of("web1"), "localhost:0").start().join();
        Cluster second = Cluster.of(identities.of("web2"), "localhost:0")
                .seeds(first.self().join().address())
                .start()
                .join();
        return List.of(first, second);
    }
}
