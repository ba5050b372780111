package dev.grapevine.ledger.audit;

/**
 * How far a {@link LedgerAudit} has come without finding damage. It checks the newest file first, so that later files cannot prolong it, and then
 * the blocks in their order.
 *
 * @param file the table and blob files from this number on are checked, or are newer than the audit
 * @param block the blocks below this number are checked
 * @param archived the archived blocks below this number are checked; they come last
 */
public record AuditPosition(long file, long block, long archived) {
    public static final AuditPosition START = new AuditPosition(Long.MAX_VALUE, 0);

    public AuditPosition(long file, long block) {
        this(file, block, 0);
    }
}
