package dev.grapevine.channel.store;

import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Charge;
import dev.grapevine.base.memory.MemoryBudget;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Accounts for the blocks that all channels of a node keep for later requests. Over the budget the oldest block of any channel goes, so busy
 * channels take over the memory of idle ones. On the loop only.
 */
public final class HeldBytes {
    private final MemoryBudget memory;
    private final Set<Item> items = new LinkedHashSet<>();
    private final Charge held;

    public HeldBytes(MemoryBudget memory) {
        this.memory = memory;
        this.held = memory.open(Account.CACHED_BLOCKS);
    }

    /** Whether large items should make room for a block that arrives or is read. */
    boolean isShort() {
        return memory.isShort();
    }

    /** The account of one held item. */
    public final class Item {
        private final long size;
        private final Runnable forget;

        private Item(long size, Runnable forget) {
            this.size = size;
            this.forget = forget;
        }

        /** Ends the item's claim on the memory. */
        public void release() {
            if (items.remove(this)) {
                held.release(size);
            }
        }
    }

    /**
     * Holds something, if need be alone.
     *
     * @param forget run if the item has to give way to a newer one
     */
    public Item hold(long size, Runnable forget) {
        Item item = new Item(size, forget);
        items.add(item);
        held.add(size);
        while (held.bytes() > memory.ofEachKind() && items.size() > 1) {
            Item oldest = items.iterator().next();
            oldest.release();
            held.countRefusal();
            oldest.forget.run();
        }
        return item;
    }
}
