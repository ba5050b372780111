package dev.grapevine.channel.store;

import dev.grapevine.proto.MemoryBudget;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * What all channels of a node hold in case it is asked for or of use later. When that is more than there is memory for, the oldest goes,
 * whichever channel has it: so busy ones take over what idle ones had. On the loop only.
 */
public final class HeldBytes {
    private final MemoryBudget memory;
    private final Set<Item> items = new LinkedHashSet<>();
    private long bytes;

    public HeldBytes(MemoryBudget memory) {
        this.memory = memory;
    }

    /** Something that is held. */
    public final class Item {
        private final long size;
        private final Runnable forget;

        private Item(long size, Runnable forget) {
            this.size = size;
            this.forget = forget;
        }

        /** It is held no more. */
        public void release() {
            if (items.remove(this)) {
                bytes -= size;
            }
        }
    }

    /**
     * Holds something, if need be alone.
     *
     * @param forget run if it has to go for something newer
     */
    public Item hold(long size, Runnable forget) {
        Item item = new Item(size, forget);
        items.add(item);
        bytes += size;
        while (bytes > memory.ofEachKind() && items.size() > 1) {
            Item oldest = items.iterator().next();
            oldest.release();
            oldest.forget.run();
        }
        return item;
    }
}
