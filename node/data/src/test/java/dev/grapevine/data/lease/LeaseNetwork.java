package dev.grapevine.data.lease;

import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.crypto.SharedVerdicts;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.data.DataPeers;
import dev.grapevine.data.DataPorts;
import dev.grapevine.data.DataStorage;
import dev.grapevine.data.Scope;
import dev.grapevine.data.WriteRules;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.extension.Extension;
import dev.grapevine.proto.extension.LeaseVotes;
import dev.grapevine.proto.metrics.RejectionLog;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** Members that run only the lease protocol, in virtual time. A crash loses the write that is in flight. */
final class LeaseNetwork {
    private static final MspId ORGANISATION = new MspId("Org1MSP");

    final VirtualTime time;
    final RandomGenerator random;
    final Map<String, Run> running = new TreeMap<>();
    final Map<String, LeaseVotes> disks = new TreeMap<>();

    /** The members on the other side of a partition. */
    final Set<String> cutOff = new HashSet<>();

    final Set<String> fullDisks = new HashSet<>();

    final Map<String, Duration> clockOffsets = new HashMap<>();

    double loss;

    private final Map<String, SigningIdentity> certificates = new HashMap<>();
    private final Map<PkiId, String> names = new HashMap<>();
    private final ModelledCrypto crypto = new ModelledCrypto(ORGANISATION, new SharedVerdicts());

    LeaseNetwork(long seed, List<String> members) {
        time = new VirtualTime(seed);
        random = time.newRandom();
        members.forEach(this::restart);
        run(1);
    }

    void run(long seconds) {
        time.runFor(Duration.ofSeconds(seconds));
    }

    Run member(String name) {
        return Objects.requireNonNull(running.get(name));
    }

    void crash(String name) {
        Optional.ofNullable(running.remove(name)).ifPresent(run -> run.node.stop());
    }

    void restart(String name) {
        crash(name);
        SigningIdentity identity =
                certificates.computeIfAbsent(name, any -> ModelledCrypto.identity(ORGANISATION, name + names.size()));
        names.put(identity.pkiId(), name);
        Run run = new Run(name, identity);
        running.put(name, run);
        run.node.execute(run.leases::start);
        announce(run);
    }

    private void announce(Run joined) {
        running.values().forEach(each -> each.node.execute(() -> each.leases.memberChanged(joined.id)));
    }

    void renew(String name) {
        certificates.remove(name);
        restart(name);
    }

    /** Starts a member with a new certificate and an empty disk. */
    void replace(String name) {
        disks.remove(name);
        renew(name);
    }

    /** Replaces a member, and returns its old host, which {@link #restart} boots with its own certificate and disk. */
    String replaceKeepingHost(String name) {
        String host = name + "#" + names.size();
        crash(name);
        SigningIdentity identity = Objects.requireNonNull(certificates.get(name));
        certificates.put(host, identity);
        names.put(identity.pkiId(), host);
        disks.put(host, disks.getOrDefault(name, LeaseVotes.getDefaultInstance()));
        replace(name);
        return host;
    }

    private static String nameOf(String host) {
        return host.replaceFirst("#.*", "");
    }

    void heal() {
        cutOff.clear();
        loss = 0;
        running.values().forEach(this::announce);
    }

    Lease take(String name, Lease.Terms terms) {
        List<Lease> taken = new ArrayList<>();
        member(name).node.execute(() -> member(name).leases.take(terms, taken::add));
        time.runUntil(() -> !taken.isEmpty(), Duration.ofSeconds(10));
        return taken.get(0);
    }

    /** A member from its start to its crash. */
    public final class Run {
        final VirtualTime.Node node = time.newNode();
        final Leasing leases;
        private final String name;
        private final PkiId id;

        Run(String name, SigningIdentity identity) {
            this.name = name;
            this.id = identity.pkiId();
            node.setClockOffset(clockOffsets.getOrDefault(name, Duration.ZERO));
            node.setClockDrift(random.nextInt(-10_000, 10_000));
            node.setWorkDuration(Duration.ofMillis(random.nextInt(1, 50)));
            leases = new Leasing(new DataPorts(
                    node,
                    node,
                    as(DataPeers.class),
                    as(DataStorage.class),
                    WriteRules.NONE,
                    identity,
                    crypto,
                    new RejectionLog(node, Meters.NONE),
                    Meters.NONE));
        }

        /** Implements a port with this class's methods. Leases call none of the methods that concern entries. */
        private <T> T as(Class<T> port) {
            return port.cast(Proxy.newProxyInstance(
                    port.getClassLoader(),
                    new Class<?>[] {port},
                    (proxy, method, arguments) -> Run.class
                            .getMethod(method.getName(), method.getParameterTypes())
                            .invoke(this, arguments)));
        }

        public void send(Extension extension, PkiId peer) {
            Run to = running.get(names.get(peer));
            if (to == null || cutOff.contains(name) != cutOff.contains(to.name) || random.nextDouble() < loss) {
                return;
            }

            to.node.schedule(
                    Duration.ofMillis(loss == 0 ? 1 : random.nextInt(1, 400)),
                    () -> to.leases.receive(extension.getDataLease(), id));
        }

        public boolean isIn(Scope scope, PkiId peer) {
            return true;
        }

        public Optional<PkiId> named(Scope scope, String wanted) {
            return allNamed(scope, wanted).stream().min(Comparator.comparing(peer -> !peer.equals(id)));
        }

        public List<PkiId> allNamed(Scope scope, String wanted) {
            return running.values().stream()
                    .filter(run -> nameOf(run.name).equals(wanted))
                    .map(run -> run.id)
                    .toList();
        }

        public String name(PkiId peer) {
            return nameOf(Objects.requireNonNull(names.get(peer)));
        }

        public LeaseVotes loadVotes() {
            return disks.getOrDefault(name, LeaseVotes.getDefaultInstance());
        }

        public void saveVotes(LeaseVotes votes) throws IOException {
            if (fullDisks.contains(name)) {
                throw new IOException("No space left on device");
            }
            disks.put(name, votes);
        }
    }
}
