package dev.grapevine.cli.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.proto.admin.ErasureStatus;

/** Describes a channel's last purge, and how far its erasure has come. */
public record ErasureText(ErasureStatus status) {
    public boolean isComplete() {
        return status.getErasedHeight() == status.getPurgedHeight()
                && status.getObstacle().isEmpty();
    }

    public String text() {
        String because = status.getObstacle().isEmpty() ? "" : ", because " + status.getObstacle();
        if (status.getPurgedHeight() == 0) {
            return isComplete() ? "no key has been purged" : "the erasure is incomplete" + because;
        }
        String last = "the last purge is in block " + (status.getPurgedHeight() - 1);
        if (status.getErasedHeight() == status.getPurgedHeight()) {
            return last + ", and all purged data is erased"
                    + (isComplete() ? "" : "; a later erasure is incomplete" + because);
        }
        return last + ", and "
                + (status.getErasedHeight() == 0
                        ? "its data is not erased yet"
                        : "only the purges below block " + status.getErasedHeight() + " are erased")
                + because;
    }

    public void addTo(ObjectNode json) {
        json.putObject("erasure")
                .put("purged_height", status.getPurgedHeight())
                .put("erased_height", status.getErasedHeight())
                .put("obstacle", status.getObstacle());
    }
}
