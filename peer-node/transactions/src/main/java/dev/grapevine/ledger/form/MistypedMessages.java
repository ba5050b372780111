package dev.grapevine.ledger.form;

import dev.grapevine.crypto.wire.FieldCursor;
import dev.grapevine.crypto.wire.Fields;
import org.jspecify.annotations.Nullable;

/**
 * Reads the message fields whose presence decides a validation code. If such a field has the wrong wire type, Fabric v3 finds it absent, and Fabric
 * v2.5 reads an empty message. Both ignore such an element of a list or a oneof.
 */
final class MistypedMessages {
    private final boolean areEmpty;
    private boolean hasMet;

    private MistypedMessages(boolean areEmpty) {
        this.areEmpty = areEmpty;
    }

    static MistypedMessages asInV3() {
        return new MistypedMessages(false);
    }

    static MistypedMessages asInV2() {
        return new MistypedMessages(true);
    }

    /** As {@link Fields#message}. */
    @Nullable
    Fields message(Fields parent, int number) {
        Fields message = parent.message(number);
        if (message != null || parent.unknown().isEmpty()) {
            return message;
        }
        for (FieldCursor unknown = new FieldCursor(parent.unknown()); unknown.next(); ) {
            if (unknown.number() == number) {
                hasMet = true;
                return areEmpty ? parent.messageOrEmpty(number) : null;
            }
        }
        return null;
    }

    /** Whether the releases read any of the fields so far differently. */
    boolean hasMet() {
        return hasMet;
    }
}
