package dev.grapevine.cli.ledger;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.ledger.audit.AuditText;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.admin.PrivateStateAudit;
import java.util.List;

/** Prints the audit of a private state, with which several commands end. */
record AuditOutput(PrivateStateAudit audit) {
    boolean hasFailed() {
        return new AuditText(audit).hasFailed();
    }

    /** The findings, indented to stand below their channel's line. */
    List<String> lines() {
        return new AuditText(audit).lines().stream().map(line -> "  " + line).toList();
    }

    void addTo(ObjectNode ledger) {
        ObjectNode json = ledger.putObject("private_state");
        if (!audit.getObstacle().isEmpty()) {
            json.put("not_audited", audit.getObstacle());
            return;
        }
        ArrayNode lost = json.put("present", audit.getPresent())
                .put("missing", audit.getMissing())
                .put("lost", audit.getLost())
                .put("erased", audit.getErased())
                .put("without_hash", audit.getWithoutHash())
                .putArray("lost_values");
        audit.getLostValuesList()
                .forEach(value -> lost.addObject()
                        .put("chaincode", value.getChaincode())
                        .put("collection", value.getCollection())
                        .put("key_hash", Hex.of(value.getKeyHash()))
                        .put("block", value.getBlock())
                        .put("transaction", value.getTransaction()));
    }
}
