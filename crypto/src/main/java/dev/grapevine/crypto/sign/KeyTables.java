package dev.grapevine.crypto.sign;

import com.google.protobuf.ByteString;
import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Charge;
import java.lang.ref.WeakReference;
import java.security.interfaces.ECPublicKey;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which keys get a table of {@linkplain Multiples multiples}. This class is safe from any thread.
 *
 * <p>Building a table and trying it on an invalid signature both cost time. An account limits that cost to the time that tables have saved, plus one
 * percent of the provider's time, so no sequence of keys and signatures makes verification noticeably slower than the provider alone.
 *
 * <p>After 512 valid signatures, a P-256 key gets a table of 832 KiB. With one more table for the curve's generator (5 MiB), a verification
 * becomes a cheap sum of 46 points. A block's signatures are verified in batches of sixteen, but a single signature never waits for others.
 *
 * <p>The tables use Bouncy Castle's field arithmetic, and never reject a signature. Whatever they do not accept goes to the provider. That
 * includes rare valid signatures, whose sum meets two points with the same x coordinate, or ends at an x above the group's order.
 */
final class KeyTables {
    /** The system property that switches the tables off with the value {@code false}. */
    static final String PROPERTY = "grapevine.signatures.tables";
    /** A table costs about as much as it saves on this number of signatures. */
    static final int SIGHTINGS = 512;

    static final int KEY_WIDTH = 10;
    static final int GENERATOR_WIDTH = 13;

    private static final Logger LOG = LoggerFactory.getLogger(KeyTables.class);

    /** The account counts in hundredths of a verification by the native provider. Saving and waste are those of a signature outside a batch. */
    private static final int ALLOWANCE = 1;

    private static final int SAVING = 25;
    private static final int WASTE = 75;
    private static final int TABLE_COST = 30_000;
    static final int TABLES_ON_CREDIT = 16;
    private static final int MAX_CREDIT = TABLES_ON_CREDIT * TABLE_COST;

    /**
     * The curve is loaded, and the self-test runs, when the first key has earned a table. Short-lived commands never get that far. This initialiser
     * must not fail, because every later use of the class would then throw an error.
     */
    private static final class SelfTest {
        static final boolean PASSED = run();

        private static boolean run() {
            try {
                if (TableCheck.passesSelfTest()) {
                    return true;
                }
                LOG.warn("Signature tables failed their self-test and are not used");
            } catch (RuntimeException | LinkageError | VirtualMachineError e) {
                LOG.warn("Signature tables cannot be set up and are not used: {}", e.toString());
            }
            return false;
        }
    }

    /**
     * A provider is never closed, so its tables are charged until it has been collected and another table is admitted. The thread of a
     * {@code Cleaner} would hold this class's loader for ever.
     */
    private static final Map<Charge, WeakReference<KeyTables>> OWNERS = new ConcurrentHashMap<>();

    /** The generator's table is built with the first key's, and lasts as long as the process. */
    private static final AtomicBoolean HAS_GENERATOR = new AtomicBoolean();

    private static final class Entry {
        final Multiples table;
        long lastUse;

        Entry(Multiples table, long lastUse) {
            this.table = table;
            this.lastUse = lastUse;
        }
    }

    private final int capacity;
    private final int width;
    /** The tables by their encoded keys, with the least recently used one first. */
    private final Map<ByteString, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);
    /** The number of verifications so far serves as the clock. */
    private long now;

    private long credit = MAX_CREDIT;

    private final Charge held = Account.SIGNATURE_TABLES.quota().open();

    /** @param capacity the number of keys that can have a table at the same time */
    KeyTables(int capacity, int width) {
        this.capacity = capacity;
        this.width = width;
    }

    /** Returns tables within this JVM's memory budget, or without any room if the system property switches them off. */
    static KeyTables withinBudget() {
        long bytes = Account.SIGNATURE_TABLES.quota().limit();
        boolean off = "false".equalsIgnoreCase(System.getProperty(PROPERTY));
        return new KeyTables(off ? 0 : (int) (bytes / Multiples.bytes(KEY_WIDTH)), KEY_WIDTH);
    }

    /** Returns an object that counts the signatures of a key. All such objects for one key share its table. */
    Key of(ECPublicKey key) {
        return new Key(key);
    }

    final class Key {
        private final ECPublicKey key;
        private final ByteString encoded;
        private int sightings;
        private long firstSighting;

        private Key(ECPublicKey key) {
            this.key = key;
            this.encoded = ByteString.copyFrom(key.getEncoded());
        }

        /** Returns the table for the next signature, or null if the provider has to verify it. An unfinished table grows by one row. */
        @Nullable
        Multiples table() {
            Multiples table = capacity == 0 ? null : use(encoded);
            if (table == null || table.isComplete()) {
                return table;
            }
            (generator().isComplete() ? table : generator()).grow();
            return null;
        }

        void noteAttempt(boolean proven) {
            book(proven ? SAVING : -WASTE);
        }

        /** Notes that the provider has accepted a signature for which there was no table. */
        void noteSighting() {
            if (capacity > 0 && hasEarnedTable(this) && SelfTest.PASSED && TableCheck.supports(key)) {
                admit(this);
            }
        }
    }

    /** Returns the generator's table, which is complete before any key's table is. */
    static Multiples generator() {
        return TableCheck.GENERATOR;
    }

    /** Returns the table of a key, unless it has none or the account is in debt. */
    private synchronized @Nullable Multiples use(ByteString key) {
        now++;
        book(ALLOWANCE);
        Entry entry = entries.get(key);
        if (entry == null) {
            return null;
        }
        entry.lastUse = now;
        return credit > 0 ? entry.table : null;
    }

    private synchronized void book(int amount) {
        credit = Math.min(MAX_CREDIT, credit + amount);
    }

    private synchronized boolean hasEarnedTable(Key key) {
        if (key.sightings == 0) {
            key.firstSighting = now;
        }
        key.sightings = (key.sightings + 1) % SIGHTINGS;
        return key.sightings == 0;
    }

    /** A full budget gives up only a table that was idle while the new key earned its own, so that busy keys do not displace each other in turns. */
    private synchronized void admit(Key key) {
        if (credit < TABLE_COST || entries.containsKey(key.encoded)) {
            return;
        }
        OWNERS.forEach((charge, owner) -> {
            if (owner.get() == null && OWNERS.remove(charge, owner)) {
                charge.close();
            }
        });
        long bytes = Multiples.bytes(width);
        if (entries.isEmpty()) {
            OWNERS.put(held, new WeakReference<>(this));
        } else if (entries.size() == capacity
                || held.bytes() + bytes > Account.SIGNATURE_TABLES.quota().limit()) {
            held.countRefusal();
            Map.Entry<ByteString, Entry> idlest = entries.entrySet().iterator().next();
            if (idlest.getValue().lastUse > key.firstSighting) {
                return;
            }
            entries.remove(idlest.getKey());
            held.release(bytes);
        }
        if (!HAS_GENERATOR.getAndSet(true)) {
            Account.SIGNATURE_TABLES.quota().open().add(Multiples.bytes(GENERATOR_WIDTH));
        }
        held.add(bytes);
        credit -= TABLE_COST;
        entries.put(key.encoded, new Entry(new Multiples(TableCheck.point(key.key.getW()), width), now));
    }
}
