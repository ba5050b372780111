package dev.grapevine.ledger.lifecycle;

import static dev.grapevine.ledger.lifecycle.Rule.KEEPS_OLDER;
import static dev.grapevine.ledger.lifecycle.Rule.LATER;
import static dev.grapevine.ledger.lifecycle.Rule.NO;
import static dev.grapevine.ledger.lifecycle.Rule.YES;

import dev.grapevine.proto.health.ChannelFault;
import dev.grapevine.proto.health.Severity;
import java.util.Locale;
import java.util.Optional;

/**
 * Something that is wrong or unfinished in a channel. Several conditions can hold at once. Each has a row with one rule for each
 * {@link Operation}, in the order ready, endorse, prune, rebuild, snapshot, backup and rollback.
 */
public enum Condition {
    JOIN_FAILED(
            "could not be joined",
            new Row(NO, NO, NO, NO, NO, NO, NO),
            "Fix the reported cause and join the channel again, or leave the channel. A failed takeover is repeated at each"
                    + " start, unless you run 'peer node unjoin'."),
    CLOSED(
            "cannot be opened",
            new Row(NO, NO, NO, NO, NO, NO, YES),
            "Fix the reported cause; the peer retries every ten seconds. Or leave the channel."),
    /** A repair needs all blocks, a rebuild may stop at the damage, and a backup would displace a good one. */
    DAMAGED(
            "has a damaged ledger",
            new Row(NO, YES, NO, NO, YES, NO, YES),
            "Run 'grapevine ledger repair', and check the health of the disk."),
    /** After a failed write, the files may lack blocks that the state in memory has. */
    UNWRITABLE(
            "cannot be written",
            new Row(NO, YES, NO, NO, LATER, NO, YES),
            "Fix the reported cause; the peer then resumes writing within seconds. If its file system was shut down, stop the peer,"
                    + " mount the volume again and start the peer. A backup with --stopped needs no space on its disk."),
    /** A rebuild needs all blocks, and a snapshot would pass the wrong state on. */
    FORKED(
            "has forked",
            new Row(NO, YES, NO, YES, NO, KEEPS_OLDER, YES),
            "Do not let clients use this peer, and report the difference as a bug. Run 'grapevine ledger rebuild'. If the"
                    + " fork remains, run 'peer node unjoin' and join from another organisation's snapshot."),
    VALIDATING(
            "is being rebuilt",
            new Row(LATER, LATER, LATER, YES, LATER, YES, YES),
            "Wait until its blocks are validated."),
    VALIDATION_STOPPED(
            "is not validated",
            new Row(NO, NO, NO, YES, NO, YES, YES),
            "Fix the reported cause and run 'grapevine ledger rebuild'. If this peer only has to replicate the channel, list it"
                    + " in peer.readiness.ignoreChannels."),
    /** The state is right for the remaining blocks, and a rollback is the only way to a snapshot of an earlier block. */
    ROLLED_BACK(
            "was rolled back",
            new Row(NO, LATER, LATER, YES, YES, YES, YES),
            "Wait until the ordering service or another peer has sent the blocks. If they no longer exist, stop the peer"
                    + " and delete the channel's file __preResetHeight."),
    /** The ledger does not have the Go peer's private data yet, so its backup must not displace a complete one. */
    IMPORTING(
            "is importing private data",
            new Row(LATER, YES, LATER, YES, YES, KEEPS_OLDER, YES),
            "Wait until the import has ended. If an attempt has failed, fix the reported cause, or move the Go peer's ledgersData"
                    + " away and restart this peer."),
    /** The search reads the old blocks. */
    SCANNING(
            "is being searched for missing private data",
            new Row(YES, YES, LATER, YES, YES, YES, YES),
            "Wait until the search has ended."),
    /** The recovery reads the old blocks. */
    RECOVERING_HISTORY(
            "is recovering its key history",
            new Row(LATER, YES, LATER, YES, YES, YES, YES),
            "Wait until the recovery has ended. History queries fail until then."),
    LACKS_HISTORY(
            "lacks part of its key history",
            new Row(YES, YES, YES, YES, YES, YES, YES),
            "Run 'grapevine ledger rebuild' if the archive has all pruned blocks. Otherwise run 'peer node unjoin' and join"
                    + " the channel again, or set ledger.history.enableHistoryDatabase to false."),
    LACKS_FIRST_BLOCKS(
            "lacks its first blocks",
            new Row(YES, YES, YES, NO, YES, YES, NO),
            "To get a new state, run 'peer node unjoin' and join the channel again."),
    /** The configured archive is not the one that the ledger is bound to, or not all of it. An older backup may have the missing blocks. */
    LACKS_ARCHIVE(
            "lacks its archive",
            new Row(YES, YES, NO, YES, YES, KEEPS_OLDER, YES),
            "Mount the archive or restore its objects; the peer looks again every minute. Or correct the archive's"
                    + " settings and restart the peer. To give up the archive or a part of it, run"
                    + " 'grapevine ledger rebind', which first says what would be lost."),
    /** The peers of an organisation may share one archive, so its failure must not make them all unready. */
    ARCHIVE_FAILING(
            "has a failing archive",
            new Row(YES, YES, YES, YES, YES, YES, YES),
            "Make the archive reachable, or restore the object that the message names. The peer retries reads and the retention"
                    + " every minute; a failed 'ledger prune' must be repeated."),
    EXCLUDED(ChannelFault.EXCLUDED),
    HALTED(ChannelFault.HALTED),
    NOT_COMMITTING(ChannelFault.NOT_COMMITTING),
    MAINTENANCE(ChannelFault.MAINTENANCE),
    UNSERVED(ChannelFault.UNSERVED),
    STALLED(ChannelFault.STALLED),
    FALLING_BEHIND(ChannelFault.FALLING_BEHIND),
    NO_ORDERER(ChannelFault.NO_ORDERER);

    private record Row(Rule ready, Rule endorse, Rule prune, Rule rebuild, Rule snapshot, Rule backup, Rule rollback) {}

    private final String phrase;

    /** A record of enums is immutable. */
    @SuppressWarnings("ImmutableEnumChecker")
    private final Row row;

    private final String remedy;

    Condition(String phrase, Row row, String remedy) {
        this.phrase = phrase;
        this.row = row;
        this.remedy = remedy;
    }

    /** The ledger is sound, but it may get no new blocks. */
    Condition(ChannelFault fault) {
        this(fault.phrase(), new Row(fault.isUnready() ? NO : YES, YES, YES, YES, YES, YES, YES), fault.remedy());
    }

    public static Condition of(ChannelFault fault) {
        return valueOf(fault.name());
    }

    public Rule rule(Operation operation) {
        return switch (operation) {
            case READY -> row.ready();
            case ENDORSE -> row.endorse();
            case PRUNE -> row.prune();
            case REBUILD -> row.rebuild();
            case SNAPSHOT -> row.snapshot();
            case BACKUP -> row.backup();
            case ROLLBACK -> row.rollback();
        };
    }

    /** The severity of the condition's finding. A pruned ledger has no finding, because nothing is wrong with it. */
    public Optional<Severity> severity() {
        return switch (this) {
            case LACKS_FIRST_BLOCKS -> Optional.empty();
            case LACKS_ARCHIVE, LACKS_HISTORY, ARCHIVE_FAILING -> Optional.of(Severity.ERROR);
            case NO_ORDERER -> Optional.of(Severity.WARNING);
            default -> Optional.of(row.ready() == NO ? Severity.CRITICAL : Severity.NOTE);
        };
    }

    /** The name in metrics and reports. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The words that follow "channel NAME" in a message. */
    public String phrase() {
        return phrase;
    }

    /** Whole sentences that tell an operator what to do. */
    public String remedy() {
        return remedy;
    }
}
