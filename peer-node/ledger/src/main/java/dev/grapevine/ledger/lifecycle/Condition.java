package dev.grapevine.ledger.lifecycle;

import static dev.grapevine.ledger.lifecycle.Rule.IF_ACCEPTED;
import static dev.grapevine.ledger.lifecycle.Rule.IF_VALIDATED;
import static dev.grapevine.ledger.lifecycle.Rule.KEEPS_OLDER;
import static dev.grapevine.ledger.lifecycle.Rule.LATER;
import static dev.grapevine.ledger.lifecycle.Rule.NO;
import static dev.grapevine.ledger.lifecycle.Rule.YES;

import dev.grapevine.proto.health.ChannelFault;
import dev.grapevine.proto.health.Severity;
import java.util.Locale;
import java.util.Optional;

/**
 * Something that is wrong or unfinished in a channel. Several conditions can hold at once. Each has one rule for each
 * {@link Operation}. The rules of its service are in the order ready, endorse, history, blocks and private. Those of its upkeep are in the order
 * prune, rebuild, snapshot, backup and rollback.
 */
public enum Condition {
    JOIN_FAILED(
            "could not be joined",
            new Service(NO, NO, NO, NO, NO),
            new Upkeep(NO, NO, NO, NO, NO),
            "Fix the reported cause and join the channel again, or leave the channel. A failed takeover is repeated at each"
                    + " start, unless you run 'peer node unjoin'."),
    CLOSED(
            "cannot be opened",
            new Service(NO, NO, NO, NO, NO),
            new Upkeep(NO, NO, NO, NO, YES),
            "Fix the reported cause; the peer retries every ten seconds. Or leave the channel."),
    /** A repair needs all blocks, a rebuild may stop at the damage, and a backup would displace a good one. */
    DAMAGED(
            "has a damaged ledger",
            new Service(NO, YES, YES, YES, YES),
            new Upkeep(NO, NO, YES, NO, YES),
            "Run 'grapevine ledger repair', and check the health of the disk."),
    /** After a failed write, the files may lack blocks that the state in memory has. */
    UNWRITABLE(
            "cannot be written",
            new Service(NO, YES, YES, YES, YES),
            new Upkeep(NO, NO, LATER, NO, YES),
            "Fix the reported cause; the peer then resumes writing within seconds. If its file system was shut down, stop the peer,"
                    + " mount the volume again and start the peer. A backup with --stopped needs no space on its disk."),
    /** A rebuild needs all blocks, and a snapshot would pass the wrong state on. */
    FORKED(
            "has forked",
            new Service(IF_ACCEPTED, IF_ACCEPTED, IF_ACCEPTED, IF_ACCEPTED, IF_ACCEPTED),
            new Upkeep(NO, YES, NO, KEEPS_OLDER, YES),
            "Unless the message names ledger.fabricRelease, report the difference as a bug, and run 'grapevine ledger rebuild'. If the fork remains, run 'peer node unjoin'"
                    + " and join from another organisation's snapshot. If the other peers are wrong, list the channel in"
                    + " ledger.acceptFork."),
    VALIDATING(
            "is being rebuilt",
            new Service(LATER, LATER, LATER, IF_VALIDATED, IF_VALIDATED),
            new Upkeep(LATER, YES, LATER, YES, YES),
            "Wait until its blocks are validated."),
    VALIDATION_STOPPED(
            "is not validated",
            new Service(NO, NO, NO, IF_VALIDATED, NO),
            new Upkeep(NO, YES, NO, YES, YES),
            "Fix the reported cause, and restart the peer or run 'grapevine ledger rebuild'. If this peer only has to replicate the channel, list it"
                    + " in peer.readiness.ignoreChannels."),
    /** The state is right for the remaining blocks, and a rollback is the only way to a snapshot of an earlier block. */
    ROLLED_BACK(
            "was rolled back or restored",
            new Service(NO, LATER, LATER, YES, LATER),
            new Upkeep(LATER, YES, YES, YES, YES),
            "Wait until the ordering service or another peer has sent the blocks. If they no longer exist, stop the peer"
                    + " and delete the channel's file __preResetHeight."),
    /** The height before the restore is unknown, so only other nodes can tell how much the backup lacks. */
    RESTORED(
            "was restored from a backup",
            new Service(LATER, LATER, LATER, YES, LATER),
            new Upkeep(YES, YES, YES, YES, YES),
            "Wait until the channel has caught up with the ordering service or another peer. If neither exists any more, stop"
                    + " the peer and delete the channel's file __preResetHeight."),
    /** The ledger does not have the Go peer's private data yet, so its backup must not displace a complete one. */
    IMPORTING(
            "is importing private data",
            new Service(LATER, YES, YES, YES, YES),
            new Upkeep(LATER, YES, YES, KEEPS_OLDER, YES),
            "Wait until the import has ended. If an attempt has failed, fix the reported cause, or move the Go peer's ledgersData"
                    + " away and restart this peer."),
    /** The search reads the old blocks. */
    SCANNING(
            "is being searched for missing private data",
            new Service(YES, YES, YES, YES, YES),
            new Upkeep(LATER, YES, YES, YES, YES),
            "Wait until the search has ended."),
    /** The recovery reads the old blocks. */
    RECOVERING_HISTORY(
            "is recovering its key history",
            new Service(LATER, YES, LATER, YES, YES),
            new Upkeep(LATER, YES, YES, YES, YES),
            "Wait until the recovery has ended. History queries fail until then."),
    LACKS_HISTORY(
            "lacks part of its key history",
            new Service(YES, YES, NO, YES, YES),
            new Upkeep(YES, YES, YES, YES, YES),
            "Run 'grapevine ledger rebuild' if the archive has all pruned blocks. Otherwise run 'peer node unjoin' and join"
                    + " the channel again, or set ledger.history.enableHistoryDatabase to false."),
    /** A key may have been written and deleted before the snapshot, so no key's history is known to be whole. */
    LACKS_EARLY_HISTORY(
            "lacks the key history before its snapshot",
            new Service(YES, YES, IF_ACCEPTED, YES, YES),
            new Upkeep(YES, YES, YES, YES, YES),
            "Send history queries to a peer that has joined with the genesis block. If a chaincode can do without the earlier"
                    + " changes, list it in ledger.history.acceptIncomplete."),
    LACKS_FIRST_BLOCKS(
            "lacks its first blocks",
            new Service(YES, YES, YES, YES, YES),
            new Upkeep(YES, NO, YES, YES, NO),
            "To get a new state, run 'peer node unjoin' and join the channel again."),
    /** The configured archive is not the one that the ledger is bound to, or not all of it. An older backup may have the missing blocks. */
    LACKS_ARCHIVE(
            "lacks its archive",
            new Service(YES, YES, YES, YES, YES),
            new Upkeep(NO, YES, YES, KEEPS_OLDER, YES),
            "Mount the archive or restore its objects; the peer looks again every minute. Or correct the archive's"
                    + " settings and restart the peer. To give up the archive or a part of it, run"
                    + " 'grapevine ledger rebind', which first says what would be lost."),
    /** The peers of an organisation may share one archive, so its failure must not make them all unready. */
    ARCHIVE_FAILING(
            "has a failing archive",
            new Service(YES, YES, YES, YES, YES),
            new Upkeep(YES, YES, YES, YES, YES),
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

    private record Service(Rule ready, Rule endorse, Rule history, Rule blocks, Rule privateSets) {}

    private record Upkeep(Rule prune, Rule rebuild, Rule snapshot, Rule backup, Rule rollback) {}

    private final String phrase;

    /** A record of enums is immutable. */
    @SuppressWarnings("ImmutableEnumChecker")
    private final Service service;

    @SuppressWarnings("ImmutableEnumChecker")
    private final Upkeep upkeep;

    private final String remedy;

    Condition(String phrase, Service service, Upkeep upkeep, String remedy) {
        this.phrase = phrase;
        this.service = service;
        this.upkeep = upkeep;
        this.remedy = remedy;
    }

    /** The ledger is sound, but it may get no new blocks. */
    Condition(ChannelFault fault) {
        this(
                fault.phrase(),
                new Service(fault.isUnready() ? NO : YES, YES, YES, YES, YES),
                new Upkeep(YES, YES, YES, YES, YES),
                fault.remedy());
    }

    public static Condition of(ChannelFault fault) {
        return valueOf(fault.name());
    }

    public Rule rule(Operation operation) {
        return switch (operation) {
            case READY -> service.ready();
            case ENDORSE -> service.endorse();
            case HISTORY -> service.history();
            case BLOCKS -> service.blocks();
            case PRIVATE -> service.privateSets();
            case PRUNE -> upkeep.prune();
            case REBUILD -> upkeep.rebuild();
            case SNAPSHOT -> upkeep.snapshot();
            case BACKUP -> upkeep.backup();
            case ROLLBACK -> upkeep.rollback();
        };
    }

    /** The severity of the condition's finding. A pruned ledger has no finding, because nothing is wrong with it. */
    public Optional<Severity> severity() {
        return switch (this) {
            case LACKS_FIRST_BLOCKS -> Optional.empty();
            case LACKS_ARCHIVE, LACKS_HISTORY, ARCHIVE_FAILING -> Optional.of(Severity.ERROR);
            case NO_ORDERER -> Optional.of(Severity.WARNING);
            default -> Optional.of(needsOperator() ? Severity.CRITICAL : Severity.NOTE);
        };
    }

    /** Whether the condition makes the peer unready, and does not end by itself. */
    boolean needsOperator() {
        return service.ready().compareTo(LATER) > 0;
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
