package dev.grapevine.discovery;

import dev.grapevine.base.time.Alarm;
import dev.grapevine.discovery.KnownPeer.Presence;
import dev.grapevine.discovery.store.MembershipSnapshotStore;
import dev.grapevine.discovery.store.MembershipSnapshotStore.LostAddress;
import dev.grapevine.discovery.store.MembershipSnapshotStore.SavedMember;
import dev.grapevine.proto.MalformedMessageException;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves the table soon after it has changed, and when the node stops; after a restart its peers are dead ones, to be reached
 * again. Changes come in crowds, so it waits a moment for the rest of them, and after a save for longer.
 */
final class SnapshotKeeper {
    /** From a change to its save, if there was none lately. */
    private static final Duration QUIET = Duration.ofSeconds(1);

    /** From one save to the next. */
    private static final Duration PAUSE = Duration.ofSeconds(10);

    private final Logger log = LoggerFactory.getLogger(SnapshotKeeper.class);
    private final MembershipSnapshotStore store;
    private final NodePorts ports;
    private final MembershipTable table;
    private final LostPeers lost;
    private final OwnAlive own;
    private final Alarm alarm;
    private long notBefore;
    private boolean saving;
    private boolean owed;
    private boolean stopped;
    private boolean isNewcomer = true;
    private boolean isSavedAsNewcomer;

    SnapshotKeeper(
            MembershipSnapshotStore store, NodePorts ports, MembershipTable table, LostPeers lost, OwnAlive own) {
        this.store = store;
        this.ports = ports;
        this.alarm = new Alarm(ports.scheduler());
        this.table = table;
        this.lost = lost;
        this.own = own;
        this.notBefore = ports.scheduler().nanoTime();
    }

    void load() {
        List<SavedMember> saved = store.load();
        saved.forEach(this::restore);
        store.loadLost().forEach(lost::restore);
        isSavedAsNewcomer = store.loadNewcomer();
        isNewcomer = isSavedAsNewcomer || (saved.isEmpty() && lost.all().isEmpty());
        table.onChange(this::changed);
        lost.onChange(this::changed);
        if (!saved.isEmpty()) {
            log.info("Loaded known peers from the previous run: count={}", saved.size());
        }
    }

    boolean isNewcomer() {
        return isNewcomer;
    }

    void caughtUp() {
        isNewcomer = false;
        if (isSavedAsNewcomer && !stopped) {
            changed();
        }
    }

    private void restore(SavedMember saved) {
        Verdict<Alive> alive = read(saved);
        if (!alive.isAccepted()) {
            log.warn("Cannot read a saved peer: {}", alive.rejection());
        } else if (!alive.value().pkiId().equals(own.pkiId()) && table.isNewsOfDead(alive.value())) {
            table.learnDead(alive.value(), saved.internalEndpoint());
        }
    }

    private static Verdict<Alive> read(SavedMember saved) {
        try {
            return Alive.read(SignedGossipMessage.parse(saved.alive()));
        } catch (MalformedMessageException e) {
            return Verdict.rejected("malformed-snapshot", String.valueOf(e.getMessage()));
        }
    }

    private void changed() {
        owed = true;
        arm();
    }

    private void arm() {
        if (!alarm.isSet() && !saving) {
            long wait = Math.max(QUIET.toNanos(), notBefore - ports.scheduler().nanoTime());
            alarm.set(Duration.ofNanos(wait), this::save);
        }
    }

    /** Saves what is not saved yet, and nothing that comes later. */
    void stop() {
        stopped = true;
        table.onChange(() -> {});
        lost.onChange(() -> {});
        alarm.cancel();
        if (owed && !saving) {
            save();
        }
    }

    private void save() {
        List<SavedMember> members = snapshot();
        List<LostAddress> addresses = lost.all();
        boolean asNewcomer = isNewcomer;
        isSavedAsNewcomer = asNewcomer;
        saving = true;
        owed = false;
        ports.workers()
                .submit(
                        () -> {
                            store.save(members, addresses, asNewcomer);
                            return true;
                        },
                        (saved, failure) -> {
                            saving = false;
                            notBefore = ports.scheduler().nanoTime() + PAUSE.toNanos();
                            if (failure != null) {
                                owed = true;
                                log.warn("Cannot save the known peers; retrying", failure);
                            }
                            if (owed && !stopped) {
                                arm();
                            } else if (owed && failure == null) {
                                save();
                            }
                        });
    }

    private List<SavedMember> snapshot() {
        return Stream.concat(table.with(Presence.ALIVE), table.with(Presence.DEAD))
                .map(peer -> new SavedMember(
                        peer.last().message().wire(), peer.member().internalEndpoint()))
                .toList();
    }
}
