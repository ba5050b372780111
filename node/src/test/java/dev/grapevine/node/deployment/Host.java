package dev.grapevine.node.deployment;

import com.google.protobuf.ByteString;
import dev.grapevine.base.memory.MemoryBudget;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.comm.memory.DeadAddress;
import dev.grapevine.comm.memory.MemoryTransport;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.data.Reading;
import dev.grapevine.data.Scope;
import dev.grapevine.data.Statement;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.node.Member;
import dev.grapevine.node.MemberPorts;
import dev.grapevine.node.config.MemberSettings;
import dev.grapevine.proto.InnerMessages;
import dev.grapevine.proto.Meters;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A host with a certificate, an address and a disk, on which a production {@link Member} runs in virtual time. */
final class Host {
    /** The group of the members that are not draining. */
    static final Scope WORKERS = Scope.group("workers");

    /** Dead members are forgotten after 50 s instead of 500 s, which keeps a long partition cheap. */
    private static final int EXPIRATION_FACTOR = 2;

    private static final String MAP = Reading.MAP.collection("routes");
    private static final ByteString DRAINING = ByteString.copyFromUtf8("draining");

    final String name;
    final String address;
    final MemoryDisk disk = new MemoryDisk();
    Duration clockOffset = Duration.ZERO;

    /** The time that the group's condition takes on its own thread. */
    Duration conditionTime = Duration.ZERO;

    private final Hosts hosts;
    private final SigningIdentity identity;
    private List<String> seeds = List.of();
    private boolean isDraining;
    private @Nullable Run run;

    private record Run(VirtualTime.Node loop, MemoryTransport transport, Member member) {}

    Host(Hosts hosts, String name, String address, SigningIdentity identity) {
        this.hosts = hosts;
        this.name = name;
        this.address = address;
        this.identity = identity;
    }

    Host seededBy(List<Host> others) {
        seeds = others.stream().map(other -> other.address).toList();
        return this;
    }

    Host start() {
        VirtualTime.Node loop = hosts.time.newNode();
        loop.setClockOffset(clockOffset);
        loop.setClockDrift(hosts.random.nextInt(-200, 200));
        loop.setWorkDuration(Duration.ofMillis(hosts.random.nextInt(1, 10)));
        MemoryTransport transport = hosts.network.newTransport(address, loop);
        MemberPorts ports = new MemberPorts(
                loop,
                loop,
                transport,
                identity,
                new ModelledCrypto(identity.mspId(), hosts.verdicts),
                disk.incarnations,
                disk,
                new InnerMessages(100),
                MemoryBudget.AMPLE,
                Meters.NONE);
        Member member = new Member(ports, settings());
        member.shareData(disk);
        member.data()
                .joinGroup(
                        WORKERS,
                        (members, done) -> loop.schedule(conditionTime, () -> done.accept(workers(members))),
                        () -> {});
        run = new Run(loop, transport, member);
        isDraining = false;
        loop.execute(member::start);
        hosts.running.add(this);
        return this;
    }

    private MemberSettings settings() {
        MemberSettings usual = MemberSettings.of(address, seeds.toArray(String[]::new));
        return MemberSettings.of(usual.values().with(MembershipKeys.MSG_EXPIRATION_FACTOR, EXPIRATION_FACTOR));
    }

    private static Set<NetworkMember> workers(List<NetworkMember> members) {
        return members.stream()
                .filter(member -> !member.metadata().equals(DRAINING))
                .collect(Collectors.toSet());
    }

    private Run current() {
        return Objects.requireNonNull(run, address + " is not running");
    }

    Member member() {
        return current().member();
    }

    void execute(Consumer<Member> task) {
        Member member = member();
        current().loop().execute(() -> task.accept(member));
    }

    /** Writes a key, and returns whether the member has accepted it. */
    boolean write(Scope scope, String key) {
        CompletableFuture<Boolean> accepted = new CompletableFuture<>();
        execute(member -> member.data()
                .entries()
                .whenLoaded(
                        scope,
                        () -> accepted.complete(member.data()
                                .entries()
                                .write(scope, store -> Statement.of(MAP, key, ByteString.EMPTY))
                                .join()
                                .isAccepted())));
        return hosts.await(accepted);
    }

    Set<String> keys(Scope scope) {
        return member().data().entries().store(scope).orElseThrow().all(MAP).keySet();
    }

    boolean belongsTo(Scope scope) {
        return !isDraining || !scope.equals(WORKERS);
    }

    void drain(boolean draining) {
        isDraining = draining;
        CompletableFuture<Boolean> applied = new CompletableFuture<>();
        execute(member -> member.updateMetadata(draining ? DRAINING : ByteString.EMPTY, () -> applied.complete(true)));
        hosts.await(applied);
    }

    /** Sets the time that the check of a signature takes from now on. */
    void slowWorkers(Duration time) {
        current().loop().setWorkDuration(time);
    }

    /** Blocks the event loop, as a GC pause does. */
    void pause(Duration time) {
        VirtualTime.Node loop = current().loop();
        loop.execute(() -> {
            loop.setTaskDuration(time);
            loop.execute(() -> loop.setTaskDuration(Duration.ZERO));
        });
    }

    /** Closes the member in the order of a real node. The future has the number of entries that were not handed over. */
    CompletableFuture<Integer> close() {
        Run closing = current();
        run = null;
        hosts.running.remove(this);
        CompletableFuture<Integer> closed = new CompletableFuture<>();
        closing.loop().execute(() -> {
            CompletableFuture<?> unused = closing.member()
                    .handOverData(true)
                    .thenAccept(left -> closing.loop().execute(() -> {
                        closing.member().stop();
                        // The last writes reach the disk.
                        closing.loop().schedule(Duration.ofMillis(100), () -> {
                            closing.loop().stop();
                            closed.complete(left);
                        });
                    }));
        });
        return closed;
    }

    void crash(DeadAddress remains) {
        current().transport().kill(remains);
        current().loop().stop();
        run = null;
        hosts.running.remove(this);
    }
}
