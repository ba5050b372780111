package dev.grapevine.node.data;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.base.Sha256;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.crypto.ValidIdentity;
import dev.grapevine.data.DataLimits;
import dev.grapevine.data.DataPeers;
import dev.grapevine.data.DataPorts;
import dev.grapevine.data.DataStorage;
import dev.grapevine.data.Scope;
import dev.grapevine.data.SharedEntries;
import dev.grapevine.data.WriteRules;
import dev.grapevine.data.lease.Leasing;
import dev.grapevine.discovery.Discovery;
import dev.grapevine.discovery.MembershipListener;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.discovery.NodePorts;
import dev.grapevine.gossip.GossipNode;
import dev.grapevine.node.MemberNames;
import dev.grapevine.proto.Capability;
import dev.grapevine.proto.Extensions;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.extension.Extension;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The part of a member that shares data with the others: brings its messages to them and theirs to it. On the loop only. */
public final class MemberData implements DataPeers, MembershipListener {

    /** Without probes, so many peers stand in for the neighbours on the ring. */
    private static final int NEIGHBOURS = 4;

    private static final int MOST_NAMED = 5;
    private static final int MOST_FAILED = 10_000;

    private final NodePorts ports;
    private final Discovery discovery;
    private final MemberNames names;
    private final SharedEntries entries;
    private final Leasing leases;
    private final Map<Scope, Predicate<NetworkMember>> members = new HashMap<>();
    private final Map<PkiId, String> zones = new HashMap<>();
    private final Map<Scope, GroupMembers> groups = new HashMap<>();
    private final Set<PkiId> failed = new HashSet<>();
    private boolean hasBeenReady;

    /** Whether this member knew others before its start, and has met none since. It cannot tell whether they have closed. */
    private boolean missesEarlierMembers;

    public MemberData(
            GossipNode gossip, Discovery discovery, MemberNames names, DataStorage storage, WriteRules rules) {
        this.ports = gossip.ports();
        this.discovery = discovery;
        this.names = names;
        DataPorts needed = new DataPorts(
                ports.scheduler(),
                ports.workers(),
                this,
                storage,
                rules,
                ports.self(),
                ports.crypto(),
                ports.rejections(),
                ports.meters());
        this.entries = new SharedEntries(DataLimits.defaults(), needed);
        join(Scope.EVERYBODY, member -> true);
        join(Scope.organisation(ports.self().mspId()), member -> ports.isOwnOrganisation(member.pkiId()));
        this.leases = new Leasing(needed);
        gossip.handOn(Extensions.Subject.DATA, this::receive);
        discovery.membership().addListener(this);
    }

    public SharedEntries entries() {
        return entries;
    }

    /** Takes part in a scope, whose other members are those for whom a condition holds. */
    public void join(Scope scope, Predicate<NetworkMember> condition) {
        members.put(scope, condition);
        entries.join(scope);
    }

    /** Takes part in a group, and runs {@code done} once its members are known and its stored data can be read. */
    public void joinGroup(
            Scope scope, BiConsumer<List<NetworkMember>, Consumer<Set<NetworkMember>>> filter, Runnable done) {
        GroupMembers group = new GroupMembers(
                ports,
                filter,
                whileInGroup(scope, entries::look),
                whileInGroup(scope, () -> entries.membershipChanged(scope)));
        groups.put(scope, group);
        group.refresh(() -> entries.whenLoaded(done));
        join(scope, group);
        entries.membershipChanged(scope);
    }

    private Runnable whileInGroup(Scope scope, Runnable task) {
        return () -> {
            if (groups.containsKey(scope)) {
                task.run();
            }
        };
    }

    /** Applies the groups' conditions to this member, whose metadata has changed, and then runs a task. */
    public void reviewSelf(Runnable done) {
        Runnable all = done;
        for (GroupMembers group : groups.values()) {
            Runnable rest = all;
            all = () -> group.update(List.of(ports.membership().self()), rest);
        }
        all.run();
    }

    /** Reports a member that has not caught up since its start. A group that it joins later does not make it unready again. */
    public List<HealthFinding> startFindings() {
        hasBeenReady = hasBeenReady || entries.incomplete().isEmpty();
        if (hasBeenReady) {
            return List.of();
        }
        List<String> unreached =
                discovery.dialling().unreached().stream().limit(MOST_NAMED).toList();
        String cause = unreached.isEmpty() ? "" : ", and waits for " + Printable.of(String.join(", ", unreached));
        return List.of(Problem.DATA_INCOMPLETE.of("shared data", "has not caught up with the other members" + cause));
    }

    @Override
    public boolean missesMembers() {
        return discovery.membership().isLearning()
                || !discovery.dialling().unreached().isEmpty();
    }

    @Override
    public boolean isNewcomer() {
        return discovery.dialling().isNewcomer();
    }

    public void leave(Scope scope) {
        entries.leave(scope);
        members.remove(scope);
    }

    public Leasing leases() {
        return leases;
    }

    public void start() {
        missesEarlierMembers = !discovery.dialling().isNewcomer()
                || !discovery.membership().dead().isEmpty();
        entries.whenComplete(Scope.EVERYBODY, () -> {
            // The task also runs when this member stops.
            if (entries.isComplete(Scope.EVERYBODY)) {
                discovery.dialling().caughtUp();
            }
        });
        entries.start();
        leases.start();
    }

    public void stop() {
        groups.clear();
        leases.stop();
        entries.stop();
    }

    private void receive(ReceivedMessage received) {
        received.message()
                .extension()
                .ifPresent(extension -> receive(extension, received.sender().pkiId(), received));
    }

    private void receive(Extension extension, PkiId from, ReceivedMessage received) {
        if (!extension.hasDataLease()) {
            entries.receive(extension, from, received.hold());
        } else if (entries.share(extension.getDataLease().getScope(), from)) {
            leases.receive(extension.getDataLease(), from);
        }
    }

    /**
     * Whether of the living members of a scope this one is the one for something. All members choose the same, and few things change hands
     * when somebody comes or goes.
     */
    public boolean isResponsible(Scope scope, String something) {
        ByteString hashed = ByteString.copyFromUtf8(something);
        PkiId self = ports.self().pkiId();
        return Stream.concat(Stream.of(self).filter(peer -> isIn(scope, peer)), in(scope).stream())
                .max(Comparator.comparing(peer -> new PkiId(Sha256.of(peer.bytes(), hashed))))
                .filter(self::equals)
                .isPresent();
    }

    @Override
    public void joined(NetworkMember member) {
        failed.remove(member.pkiId());
        updated(member);
        if (takesPart(member)) {
            missesEarlierMembers = false;
            entries.look();
        }
    }

    @Override
    public void updated(NetworkMember member) {
        zones.put(member.pkiId(), member.zone());
        groups.values().forEach(group -> group.update(List.of(member), () -> {}));
        leases.memberChanged(member.pkiId());
    }

    @Override
    public void restarted(NetworkMember member) {
        leases.memberChanged(member.pkiId());
    }

    @Override
    public void left(NetworkMember member) {
        zones.remove(member.pkiId());
    }

    @Override
    public void failed(NetworkMember member) {
        left(member);
        if (failed.size() < MOST_FAILED && takesPart(member)) {
            failed.add(member.pkiId());
        }
    }

    @Override
    public void leftAfterAll(NetworkMember member) {
        failed.remove(member.pkiId());
    }

    @Override
    public boolean hasLostMembers() {
        return missesEarlierMembers
                || !failed.isEmpty()
                || missesMembers()
                || groups.values().stream().anyMatch(GroupMembers::isDeciding);
    }

    @Override
    public String zone(PkiId peer) {
        return peer.equals(ports.self().pkiId()) ? ports.membership().self().zone() : zones.getOrDefault(peer, "");
    }

    private boolean takesPart(NetworkMember member) {
        return member.revision() > Capability.WITHOUT_SHARED_DATA
                && ports.membership().sharesExtensions(member);
    }

    @Override
    public List<PkiId> in(Scope scope) {
        return ports.membership().extended().stream()
                .filter(this::takesPart)
                .filter(member -> isIn(scope, member))
                .map(NetworkMember::pkiId)
                .toList();
    }

    @Override
    public Optional<PkiId> named(Scope scope, String name) {
        return allNamed(scope, name).stream().findFirst();
    }

    @Override
    public List<PkiId> allNamed(Scope scope, String name) {
        return Stream.concat(Stream.of(ports.membership().self()), ports.membership().extended().stream())
                .filter(member -> takesPart(member) && isIn(scope, member))
                .map(NetworkMember::pkiId)
                .filter(member -> isCalled(member, name))
                .toList();
    }

    private boolean isCalled(PkiId member, String name) {
        return (name.equals(names.of(member)) && ports.isOwnOrganisation(member)) || name.equals(name(member));
    }

    @Override
    public String name(PkiId peer) {
        return ports.organisationOf(peer).map(MspId::name).orElse("") + "/" + names.of(peer);
    }

    @Override
    public boolean isIn(Scope scope, PkiId peer) {
        return scope.equals(Scope.EVERYBODY)
                || ports.membership()
                        .lookup(peer)
                        .filter(member -> isIn(scope, member))
                        .isPresent();
    }

    /** Any member can enter a group by changing its own properties, so nothing is gained by refusing it. */
    @Override
    public boolean hears(Scope scope, PkiId peer) {
        return groups.containsKey(scope) || isIn(scope, peer);
    }

    private boolean isIn(Scope scope, NetworkMember member) {
        return (member.pkiId().equals(ports.self().pkiId()) && !groups.containsKey(scope))
                || members.getOrDefault(scope, nobody -> false).test(member);
    }

    @Override
    public List<PkiId> neighbours(Scope scope) {
        List<PkiId> members = in(scope);
        List<PkiId> near = ports.membership().neighbours().stream()
                .filter(members::contains)
                .toList();
        return near.isEmpty() ? members.stream().limit(NEIGHBOURS).toList() : near;
    }

    @Override
    public Optional<ValidIdentity> identityOf(PkiId peer) {
        return ports.identities().get(peer, ports.scheduler().wallTime());
    }

    @Override
    public void send(Extension extension, PkiId peer) {
        ports.membership()
                .lookup(peer)
                .ifPresent(member -> ports.comm().send(Extensions.message(extension), member.remotePeer()));
    }
}
