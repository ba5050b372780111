package dev.grapevine.data;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.crypto.SharedVerdicts;
import dev.grapevine.crypto.ValidIdentity;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.data.lease.Leasing;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.extension.DataEntries;
import dev.grapevine.proto.extension.Extension;
import dev.grapevine.proto.extension.LeaseVotes;
import dev.grapevine.proto.metrics.RejectionLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.random.RandomGenerator;

/** Peers of one organisation that share data in virtual time, over links that lose, repeat and reorder messages as a test wants. */
public final class DataNetwork {
    static final MspId ORGANISATION = new MspId("Org1MSP");

    static final MspId PARTNER = new MspId("PartnerMSP");

    public final VirtualTime time;
    public final List<Peer> peers = new ArrayList<>();
    final Map<Extension.ContentCase, Long> messages = new EnumMap<>(Extension.ContentCase.class);
    final Map<PkiId, Long> entriesReceived = new TreeMap<>();
    long bytes;
    Consumer<Peer> onStart = peer -> {};
    /** Messages with entries that went from one zone to another. */
    int crossings;

    public double loss;
    public double repetition;
    WriteRules rules = WriteRules.NONE;
    Duration hop = Duration.ofMillis(1);
    public Duration jitter = Duration.ZERO;
    /** Whether nobody can read its votes. */
    public boolean unreadable;

    private final Map<PkiId, List<DataEntries>> disks = new TreeMap<>();
    private final Map<PkiId, LeaseVotes> votes = new TreeMap<>();

    private final Map<PkiId, String> members = new HashMap<>();
    private final Map<PkiId, Instant> expiries = new HashMap<>();
    private final Set<PkiId> revoked = new HashSet<>();
    private Duration skipped = Duration.ZERO;
    private final RandomGenerator random;
    private final SharedVerdicts verdicts = new SharedVerdicts();
    private final DataLimits limits;

    public DataNetwork(long seed, int size) {
        this(seed, size, DataLimits.defaults());
    }

    DataNetwork(long seed, int size, DataLimits limits) {
        this.time = new VirtualTime(seed);
        this.random = time.newRandom();
        this.limits = limits;
        for (int number = 0; number < size; number++) {
            add("peer" + number);
        }
    }

    /** A peer that starts now; all others notice it at once. */
    Peer add(String name) {
        return add(ModelledCrypto.identity(ORGANISATION, name));
    }

    /** Stops everybody, and starts all of them again with what is on their disks. */
    void restart() {
        List<Peer> stopped = List.copyOf(peers);
        stopped.forEach(peer -> peer.node.execute(peer.data::stop));
        run(Duration.ofSeconds(1));
        peers.clear();
        stopped.forEach(peer -> add(peer.identity));
    }

    /** Ends a peer at once, and starts it again with what is on its disk. */
    public Peer crash(Peer peer) {
        remove(peer);
        return add(new Peer(peer.identity, peer.name));
    }

    /** Ends a peer at once, and starts it again with what is on its disk and a new certificate for its name. */
    public Peer renew(Peer peer) {
        remove(peer);
        SigningIdentity renewed = ModelledCrypto.identity(ORGANISATION, peer.name + " " + time.nanoTime());
        disks.put(renewed.pkiId(), peer.load(Scope.EVERYBODY));
        votes.put(renewed.pkiId(), votes.getOrDefault(peer.identity.pkiId(), LeaseVotes.getDefaultInstance()));
        return add(new Peer(renewed, peer.name));
    }

    /** Ends a peer for good, which all notice. */
    public void remove(Peer peer) {
        peer.node.stop();
        peers.remove(peer);
    }

    Peer add(SigningIdentity identity) {
        return add(new Peer(identity, identity.pkiId().toString()));
    }

    private Peer add(Peer peer) {
        peers.add(peer);
        peers.sort(Comparator.comparing(each -> each.identity.pkiId()));
        peers.forEach(each -> each.node.execute(each == peer ? each::start : each.data::look));
        return peer;
    }

    /** Moves all wall clocks ahead, without running the timers in between. */
    void skip(Duration duration) {
        skipped = skipped.plus(duration);
        peers.forEach(peer -> peer.node.setClockOffset(skipped));
    }

    Instant now() {
        return time.director().wallTime().plus(skipped);
    }

    void expire(Peer peer, Instant notAfter) {
        expiries.put(peer.identity.pkiId(), notAfter);
    }

    Instant expiry(Peer peer) {
        return expiries.getOrDefault(peer.identity.pkiId(), Instant.MAX);
    }

    void revoke(PkiId certificate) {
        revoked.add(certificate);
        peers.forEach(peer -> {
            peer.crypto.revoke(certificate);
            peer.node.execute(peer.data::revalidate);
        });
    }

    public void run(Duration duration) {
        time.runFor(duration);
    }

    /** Cuts the network: only peers of one side hear each other. */
    public void divide(ToIntFunction<Peer> side) {
        peers.forEach(peer -> peer.side = side.applyAsInt(peer));
    }

    /** Everybody hears everybody again, and notices that the others are back. */
    public void heal() {
        peers.forEach(peer -> peer.side = 0);
        peers.forEach(peer -> peer.node.execute(peer.data::look));
    }

    /** One of them. */
    public final class Peer implements DataPeers, DataStorage {
        public final SigningIdentity identity;
        /** In its certificate. */
        private final String name;

        public final VirtualTime.Node node = time.newNode();
        final ModelledCrypto crypto =
                new ModelledCrypto(ORGANISATION, verdicts).join(new ChannelId("partners"), PARTNER);
        final List<Rejection> refused = new ArrayList<>();
        final SharedEntries data;
        public final Leasing leases;
        int side;
        String zone = "";
        /** Dead, which the others have not noticed. */
        boolean silent;

        /** Says whether this member may have lost others. */
        BooleanSupplier hasLostMembers = () -> false;

        boolean diskFull;
        boolean readsFail;

        int saves;
        final List<DataEntries> aside = new ArrayList<>();

        Peer(SigningIdentity identity, String name) {
            this.identity = identity;
            this.name = name;
            members.put(identity.pkiId(), name);
            revoked.forEach(crypto::revoke);
            node.setClockOffset(skipped);
            RejectionLog rejections = new RejectionLog(node, Meters.NONE);
            rejections.observe((from, why) -> refused.add(why));
            DataPorts ports = new DataPorts(node, node, this, this, rules, identity, crypto, rejections, Meters.NONE);
            this.data = new SharedEntries(limits, ports);
            data.join(Scope.EVERYBODY);
            this.leases = new Leasing(ports);
        }

        private void start() {
            onStart.accept(this);
            data.start();
            leases.start();
        }

        public String name() {
            return name;
        }

        Entry write(Statement statement) {
            return data.write(Scope.EVERYBODY, store -> statement).join().value();
        }

        void put(String key, String value) {
            write(Statement.of(Reading.MAP.collection("test"), key, ByteString.copyFromUtf8(value)));
        }

        void delete(String key) {
            write(Statement.deletion(Reading.MAP.collection("test"), key));
        }

        /** The map that {@link #put} changes. */
        Map<String, String> map() {
            Map<String, String> values = new TreeMap<>();
            store().all(Reading.MAP.collection("test"))
                    .forEach((key, slot) -> Reading.latest(slot, node.wallTime())
                            .ifPresent(value -> values.put(key, value.toStringUtf8())));
            return values;
        }

        EntryStore store() {
            return data.store(Scope.EVERYBODY).orElseThrow();
        }

        @Override
        public List<DataEntries> load(Scope scope) {
            if (readsFail) {
                throw new UncheckedIOException(new IOException("Too many open files"));
            }
            return disks.getOrDefault(identity.pkiId(), List.of());
        }

        @Override
        public void save(Scope scope, List<DataEntries> entries) {
            if (diskFull) {
                throw new UncheckedIOException(new IOException("No space left on device"));
            }
            saves++;
            disks.put(
                    identity.pkiId(),
                    entries.stream()
                            .map(batch -> batch.toBuilder().setChecksum(0).build())
                            .toList());
        }

        @Override
        public void setAside(Scope scope, List<DataEntries> entries) {
            aside.addAll(entries);
        }

        @Override
        public LeaseVotes loadVotes() {
            if (unreadable) {
                throw new UncheckedIOException(new IOException("too many open files"));
            }
            return votes.getOrDefault(identity.pkiId(), LeaseVotes.getDefaultInstance());
        }

        @Override
        public void saveVotes(LeaseVotes saved) {
            votes.put(identity.pkiId(), saved);
        }

        @Override
        public boolean hasLostMembers() {
            return hasLostMembers.getAsBoolean();
        }

        @Override
        public String memberOf(ValidIdentity certificate) {
            return members.getOrDefault(certificate.pkiId(), certificate.pkiId().toString());
        }

        @Override
        public String zone(PkiId peer) {
            return peers.stream()
                    .filter(each -> each.identity.pkiId().equals(peer))
                    .map(each -> each.zone)
                    .findFirst()
                    .orElse("");
        }

        @Override
        public Optional<PkiId> named(Scope scope, String name) {
            return peers.stream()
                    .filter(peer -> peer.name().equals(name))
                    .map(peer -> peer.identity.pkiId())
                    .findFirst();
        }

        @Override
        public String name(PkiId peer) {
            return peers.stream()
                    .filter(each -> each.identity.pkiId().equals(peer))
                    .map(Peer::name)
                    .findFirst()
                    .orElseGet(peer::toString);
        }

        @Override
        public List<PkiId> in(Scope scope) {
            return peers.stream()
                    .filter(peer -> peer != this && peer.side == side)
                    .map(peer -> peer.identity.pkiId())
                    .toList();
        }

        @Override
        public List<PkiId> neighbours(Scope scope) {
            List<PkiId> others = in(scope);
            int after = (int) others.stream()
                    .filter(peer -> peer.compareTo(identity.pkiId()) < 0)
                    .count();
            List<PkiId> near = new ArrayList<>();
            for (int distance = 1; distance <= others.size(); distance *= 2) {
                for (int place : new int[] {after + distance - 1, after - distance}) {
                    PkiId peer = others.get(Math.floorMod(place, others.size()));
                    if (!near.contains(peer)) {
                        near.add(peer);
                    }
                }
            }
            return near;
        }

        @Override
        public boolean isIn(Scope scope, PkiId peer) {
            return true;
        }

        @Override
        public Optional<ValidIdentity> identityOf(PkiId peer) {
            return peers.stream()
                    .filter(each -> each.identity.pkiId().equals(peer))
                    .findFirst()
                    .flatMap(each -> crypto.validate(each.identity.serialized()).accepted())
                    .map(valid -> new ValidIdentity(
                            peer, valid.mspId(), valid.serialized(), expiries.getOrDefault(peer, valid.notAfter())));
        }

        @Override
        public void send(Extension extension, PkiId to) {
            messages.merge(extension.getContentCase(), 1L, Long::sum);
            bytes += extension.getSerializedSize();
            crossings += extension.hasDataEntries() && !zone(to).equals(zone) ? 1 : 0;
            for (int copy = 0; copy < (random.nextDouble() < repetition ? 2 : 1); copy++) {
                Duration delay = hop.plusNanos(jitter.isZero() ? 0 : random.nextLong(jitter.toNanos()));
                if (random.nextDouble() >= loss) {
                    time.director().schedule(delay, () -> deliver(extension, to));
                }
            }
        }

        private void deliver(Extension extension, PkiId to) {
            peers.stream()
                    .filter(peer -> peer.identity.pkiId().equals(to) && peer.side == side && !peer.silent && !silent)
                    .forEach(peer -> peer.node.execute(() -> {
                        entriesReceived.merge(
                                to, (long) extension.getDataEntries().getEntriesCount(), Long::sum);
                        if (extension.hasDataLease()) {
                            peer.leases.receive(extension.getDataLease(), identity.pkiId());
                        } else {
                            peer.data.receive(extension, identity.pkiId(), () -> {});
                        }
                    }));
        }
    }
}
