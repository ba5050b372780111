package dev.grapevine.replication.privdata;

import dev.grapevine.base.settings.PrivateDataKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Backoff;
import dev.grapevine.ledger.privatedata.MissingSet;
import dev.grapevine.ledger.privatedata.PrivateLedger;
import dev.grapevine.ledger.privatedata.SetId;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Goes through the ledger's list of missing sets, page by page, and hands the sets to {@link Wants} as there is room. */
final class Sweep {
    private static final Logger LOG = LoggerFactory.getLogger(Sweep.class);
    private static final int PAGE = 512;

    private final PrivateDataContext context;
    private final SettingValues config;
    private final PrivateLedger ledger;
    private final Reconciliation reconciliation;
    private final Wants wants;
    private final Runnable onAdmitted;
    private final Alarm next;
    private final Queue<MissingSet> page = new ArrayDeque<>();
    private @Nullable SetId last;
    private boolean running;
    private boolean reading;
    private boolean atEnd;
    private boolean again;
    private final Backoff pauses;
    private int repeats;

    Sweep(
            PrivateDataContext context,
            SettingValues config,
            PrivateLedger ledger,
            Reconciliation reconciliation,
            Wants wants,
            Runnable onAdmitted) {
        this.context = context;
        this.config = config;
        this.ledger = ledger;
        this.reconciliation = reconciliation;
        this.wants = wants;
        this.onAdmitted = onAdmitted;
        this.next = new Alarm(context.scheduler());
        this.pauses = Backoff.doubling(
                config.get(PrivateDataKeys.RECONCILE_SLEEP_INTERVAL),
                config.get(PrivateDataKeys.DEPRIORITIZED_DATA_RECONCILER_INTERVAL));
    }

    /** Begins a sweep now, or when the running one is over. */
    void begin() {
        again = running;
        if (!running) {
            next.cancel();
            wants.clearOverflow();
            running = true;
            atEnd = false;
            last = null;
            read();
        }
    }

    /** Hands over more sets, or plans the next sweep if the list is longer than {@link Wants} holds. */
    void goOn() {
        if (running) {
            feed();
        } else if (wants.hasRoomForLost() && reconciliation.coversAny()) {
            begin();
        } else if (wants.hasOverflowed() && !next.isSet() && reconciliation.coversAny()) {
            repeats++;
            next.set(pauses.after(repeats), this::begin);
        }
    }

    /** A peer has appeared that may have the sets which are not in memory. */
    void hurry() {
        repeats = 0;
        if (next.isSet()) {
            next.setAtLatest(pauses.first(), this::begin);
        }
    }

    private void feed() {
        int before = page.size();
        wants.admit(page, context.scheduler().nanoTime());
        if (page.size() < before) {
            onAdmitted.run();
        }
        if (reading || !page.isEmpty()) {
            return;
        }
        if (!atEnd) {
            read();
            return;
        }
        running = false;
        if (again) {
            begin();
        }
    }

    private void read() {
        reading = true;
        SetId after = last;
        context.read(ledger, () -> ledger.missing(after, PAGE), (sets, failure) -> {
            reading = false;
            if (running && sets == null) {
                LOG.warn(
                        "Cannot read the list of missing private data: channel={} reason={}",
                        context.channel(),
                        String.valueOf(failure));
                running = false;
                next.set(config.get(PrivateDataKeys.RECONCILE_SLEEP_INTERVAL), this::begin);
            } else if (running && sets != null) {
                page.addAll(sets);
                atEnd = sets.size() < PAGE;
                last = sets.isEmpty() ? last : sets.get(sets.size() - 1).id();
                feed();
            }
        });
    }

    void stop() {
        running = false;
        next.cancel();
    }
}
