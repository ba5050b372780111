package dev.grapevine.data.lease;

import dev.grapevine.base.BoundedMap;
import dev.grapevine.base.GoDuration;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.data.DataPorts;
import dev.grapevine.data.Scope;
import dev.grapevine.data.lease.Lease.Terms;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.extension.DataLease;
import dev.grapevine.proto.extension.Extension;
import dev.grapevine.proto.health.HealthFinding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The leases of one peer: those it has or wants, and its votes about everybody's. On the loop only. */
public final class Leasing {
    private static final Duration SHORTEST = Duration.ofSeconds(1);
    static final Duration LONGEST = Duration.ofHours(1);
    private static final int NAME_BYTES = 256;
    private static final int REMEMBERED = 10_000;
    private static final Rejection STOPPED =
            new Rejection("stopped", "this member has stopped or is renewing its certificates");
    private static final Rejection RELEASED = new Rejection("released", "an administrator has released the lease");

    private final DataPorts ports;
    private final Voter voter;
    private final List<Lease> leases = new ArrayList<>();
    private final Map<Long, HolderQuery> inquiries = new HashMap<>();

    /** The largest tokens that voters have named. */
    private final Map<Terms, Long> tokens = BoundedMap.ofLastUsed(REMEMBERED);

    /** The claims that this run has released. A lent lease, or one of an earlier run, may still guard some work. */
    private final Map<Long, Boolean> released = BoundedMap.ofLastUsed(REMEMBERED);

    private boolean stopped;

    public Leasing(DataPorts ports) {
        this.ports = ports;
        this.voter = new Voter(ports);
    }

    public void start() {
        voter.start();
    }

    /** Gives all leases back, but those that are lent. */
    public void stop() {
        stopped = true;
        List.copyOf(leases).forEach(lease -> lease.end(STOPPED));
        voter.stop();
    }

    /** Says why this node does not vote, if it does not. */
    public List<HealthFinding> findings() {
        return voter.findings();
    }

    /** Notes that a member has joined or may have restarted, perhaps with an empty disk. */
    public void memberChanged(PkiId member) {
        voter.groups().stream().filter(group -> group.indexOf(member) >= 0).forEach(VoterGroup::pollSoon);
    }

    /**
     * Tries to get a lease, for some seconds at most.
     *
     * @param done gets it, held or not
     * @throws IllegalArgumentException if nobody may have it on these terms
     */
    public void take(Terms terms, Consumer<Lease> done) {
        check(terms);
        Lease lease = new Lease(terms, this, ports.scheduler(), done);
        leases.add(lease);
        if (ports.peers().isIn(terms.scope(), ports.self().pkiId())) {
            lease.claim();
        } else {
            lease.end(new Rejection("foreign-scope", "this member does not belong to " + terms.scope()));
        }
    }

    /**
     * Goes on with a lease that a peer of our name has, as before a restart or with an older certificate; it is {@linkplain Lease#lend lent} from then on.
     * For some seconds at most.
     *
     * @param done gets it, held or not
     * @throws IllegalArgumentException if nobody may have it on these terms
     */
    public void resume(Terms terms, long claim, long token, Consumer<Lease> done) {
        check(terms);
        Lease lease = new Lease(terms, this, ports.scheduler(), done);
        leases.add(lease);
        lease.resume(claim, token);
    }

    /** Gives back a lease with which this peer could {@linkplain #resume go on}. */
    public void release(Terms terms, long claim, long token) {
        DataLease given =
                Lease.question(terms, claim, token).toBuilder().setDuration(0).build();
        List.copyOf(leases).stream().filter(lease -> lease.isAbout(given)).forEach(lease -> lease.end(RELEASED));
        ballot(terms).asked().forEach(voter -> send(given, voter));
    }

    private static void check(Terms terms) {
        faultOf(terms.name(), terms.duration()).ifPresent(why -> {
            throw new IllegalArgumentException(why.detail());
        });
        if (terms.voters().isEmpty()) {
            throw new IllegalArgumentException("a lease needs voters: name three or five members");
        }
    }

    /**
     * Finds out who has a lease.
     *
     * @param done gets the holder, or why nobody knows
     * @throws IllegalArgumentException if nobody may have it on these terms
     */
    public void find(Terms terms, Consumer<Verdict<Optional<Holder>>> done) {
        check(terms);
        long claim = ports.scheduler().random().nextLong();
        DataLease question = Lease.question(terms, claim, 0);
        Ballot ballot = ballot(terms);
        inquiries.put(claim, new HolderQuery(terms, ballot, new Alarm(ports.scheduler()), found -> {
            inquiries.remove(claim);
            done.accept(found);
        }));
        ballot.asked().forEach(voter -> send(question, voter));
    }

    /** Gives back a lease of this peer, whichever local caller has taken it; false if the peer has no lease of that name. */
    public boolean release(Scope scope, String name) {
        List<Lease> released = leases.stream()
                .filter(lease -> lease.isOf(scope, name) && lease.holds())
                .toList();
        released.forEach(lease -> lease.end(RELEASED));
        return !released.isEmpty();
    }

    private static Optional<Rejection> faultOf(String name, Duration duration) {
        return name.isEmpty()
                        || name.length() > NAME_BYTES
                        || duration.compareTo(SHORTEST) < 0
                        || duration.compareTo(LONGEST) > 0
                ? Optional.of(new Rejection(
                        "impossible-lease",
                        "a lease needs a name of at most " + NAME_BYTES
                                + " characters and a duration from one second to one hour, but got '" + name + "' and "
                                + GoDuration.text(duration)))
                : Optional.empty();
    }

    /** Takes a message of another member of the scope that it names. */
    public void receive(DataLease message, PkiId from) {
        if (message.hasGranted()) {
            voter.groups().forEach(group -> group.receive(message, from));
            HolderQuery inquiry = inquiries.get(message.getClaim());
            if (inquiry != null) {
                inquiry.receive(message, from);
                return;
            }
            leases.stream()
                    .filter(lease -> lease.isAbout(message))
                    .findFirst()
                    .ifPresentOrElse(lease -> lease.receive(message, from), () -> decline(message, from));
            return;
        }
        Optional<Rejection> fault = message.getDuration() == 0
                ? Optional.empty()
                : faultOf(message.getName(), Duration.ofMillis(message.getDuration()));
        fault.ifPresentOrElse(
                why -> ports.rejections().report(from, why),
                () -> voter.receive(message, from, answer -> send(answer, from)));
    }

    /** We do not want any more what we have asked for. */
    private void decline(DataLease answer, PkiId from) {
        if (answer.getGranted() && released.containsKey(answer.getClaim())) {
            send(
                    answer.toBuilder()
                            .clearGranted()
                            .clearGenerations()
                            .setDuration(0)
                            .build(),
                    from);
        }
    }

    long newToken(Terms terms) {
        return tokens.merge(terms, 1L, Long::sum);
    }

    /** A voter of a lease has named a token of it. */
    void heard(Terms terms, long token) {
        tokens.merge(terms, token, Math::max);
    }

    /** Returns an empty ballot among all live members that have a voter's name. */
    Ballot ballot(Terms terms) {
        Map<PkiId, String> asked = new LinkedHashMap<>();
        terms.voters().stream()
                .flatMap(name -> ports.peers().allNamed(terms.scope(), name).stream())
                .forEach(voter -> asked.put(voter, ports.peers().name(voter)));
        return new Ballot(
                terms.voters().stream()
                        .map(name -> fullName(terms.scope(), name))
                        .distinct()
                        .sorted()
                        .toList(),
                asked);
    }

    /** Returns a voter's name in a form that is the same for all organisations. */
    private String fullName(Scope scope, String name) {
        String own = ports.peers().name(ports.self().pkiId());
        String organisation = own.substring(0, own.indexOf('/') + 1);
        return ports.peers()
                .named(scope, name)
                .map(ports.peers()::name)
                .orElse(name.contains("/") ? name : organisation + name);
    }

    /** Explains why the voters' responses are not enough for a lease. */
    Rejection explain(Terms terms, Ballot ballot) {
        Map<String, DataLease> responses = ballot.votes();
        Optional<Holder> holder = Holder.of(responses.values(), terms.voters().size());
        if (holder.isPresent()) {
            return new Rejection("taken", ports.peers().name(holder.get().peer()) + " holds the lease");
        }
        for (Map.Entry<String, DataLease> response : responses.entrySet()) {
            if (response.getValue().getVeto()
                    && !response.getValue().getHolder().isEmpty()) {
                return new Rejection(
                        "taken",
                        response.getKey() + " has voted for "
                                + ports.peers()
                                        .name(new PkiId(response.getValue().getHolder()))
                                + " under another list of voters");
            }
        }
        String votes = terms.voters().stream()
                .map(name -> name + " "
                        + ports.peers()
                                .named(terms.scope(), name)
                                .map(peer -> describe(ballot, ports.peers().name(peer)))
                                .orElse("is not a live member"))
                .collect(Collectors.joining(", "));
        return new Rejection("no-majority", "too few voters have agreed: " + votes);
    }

    private static String describe(Ballot ballot, String name) {
        DataLease response = ballot.votes().get(name);
        if (response == null) {
            return ballot.hasResponded(name) ? "has responded only from a replaced host" : "has not responded";
        }
        if (response.getRecovering()) {
            return "is recovering from a lost disk";
        }
        return response.getGranted() ? "has agreed" : "has voted for another request";
    }

    void send(DataLease message, PkiId peer) {
        if (message.getDuration() == 0) {
            released.put(message.getClaim(), true);
        }
        if (stopped && peer.equals(ports.self().pkiId())) {
            voter.receive(message, peer, answer -> {});
        } else if (peer.equals(ports.self().pkiId())) {
            ports.scheduler().execute(() -> receive(message, peer));
        } else {
            ports.peers().send(Extension.newBuilder().setDataLease(message).build(), peer);
        }
    }

    void forget(Lease lease) {
        leases.remove(lease);
    }
}
