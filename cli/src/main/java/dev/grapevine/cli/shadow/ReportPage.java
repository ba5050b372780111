package dev.grapevine.cli.shadow;

import dev.grapevine.cli.ledger.ConflictsCommand;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.migration.replay.Differences;
import dev.grapevine.migration.shadow.ShadowReport;
import dev.grapevine.proto.shadow.Tally;
import dev.grapevine.proto.state.Conflicts;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Words a shadow's report for people. */
final class ReportPage {
    /** A result without differences says nothing about these. */
    static final List<String> NOT_COMPARED = List.of(
            "Endorsement was not compared, because the shadow runs no chaincode. That includes rich queries and key history.",
            "Private data was compared by its hashes only, because the shadow never reads private values. Only a shadow with --peer-dir sees which of them the Go peer lacks.",
            "The Go peer's state database was not read. Commit hashes cover each block's writes, and the state is compared only at the Go peer's snapshots.",
            "Gossip, the gateway, service discovery and the Go peer's configuration were not exercised. 'grapevine doctor' checks the configuration.");

    private final ShadowReport report;
    private final Page page = new Page("Grapevine shadow report");

    private ReportPage(ShadowReport report) {
        this.report = report;
    }

    static Page of(ShadowReport report) {
        ReportPage writer = new ReportPage(report);
        writer.summary();
        report.channels().forEach(writer::channel);
        writer.costs();
        writer.page.heading("What was not compared");
        NOT_COMPARED.forEach(writer.page::paragraph);
        return writer.page;
    }

    private long sum(ToLongFunction<ShadowReport.Channel> count) {
        return report.channels().stream().mapToLong(count).sum();
    }

    /** Answers whether the peer can switch, in one line. */
    static String answer(ShadowReport report) {
        List<String> obstacles = report.obstacles();
        if (!obstacles.isEmpty()) {
            return "This peer cannot switch to Grapevine, because " + obstacles.get(0) + "."
                    + (obstacles.size() > 1
                            ? " The report has " + count(obstacles.size() - 1, "further obstacle") + "."
                            : "");
        }
        long unchecked = report.channels().stream()
                .filter(channel -> !channel.tally().hasState())
                .count();
        return "This peer can switch to Grapevine"
                + (report.seesAllChannels() ? "." : ", if it has only the channels that --channel names.")
                + (report.refusals().isEmpty()
                        ? ""
                        : " Some reads will then fail, unless you accept incomplete results.")
                + (unchecked == 0
                        ? ""
                        : " The state was not compared"
                                + (unchecked == report.channels().size()
                                        ? "."
                                        : " in " + count(unchecked, "channel") + "."));
    }

    private void summary() {
        List<String> obstacles = report.obstacles();
        page.result(obstacles.isEmpty(), answer(report));
        if (obstacles.size() > 1) {
            table(List.of("obstacle"), obstacles.stream().map(List::of));
        }
        report.refusals().forEach(refusal -> page.paragraph("After the switch, " + refusal));
        long different = report.differentBlocks();
        long blocks = sum(channel -> channel.tally().getComparedBlocks());
        long trusted = sum(channel -> channel.tally().getTrustedList().stream()
                .mapToLong(Tally.Trusted::getBlocks)
                .sum());
        long behind = sum(channel -> Math.max(0, channel.goHeight() - channel.height()));
        long problems = sum(channel -> channel.problem().isPresent() ? 1 : 0);
        String compared = count(blocks, "block") + " with "
                + count(sum(channel -> channel.tally().getComparedTransactions()), "transaction");
        page.paragraph((different > 0
                        ? "Grapevine differs from the Go peer in " + count(different, "block") + ". It has compared "
                                + compared + "."
                        : blocks == 0 ? "No block has been compared." : "There is no difference in " + compared + ".")
                + (trusted > 0 ? " The shadow has taken " + count(trusted, "block") + " on trust." : "")
                + (behind > 0 ? " It has yet to read " + count(behind, "block") + "." : "")
                + (problems > 0 ? " It cannot follow " + count(problems, "channel") + " at present." : ""));
        page.paragraph("The source is " + report.source() + ", and the state database is "
                + (report.state().getStateDatabase().equals(StateDatabase.COUCHDB.name()) ? "CouchDB" : "LevelDB")
                + ". The report is of " + report.time() + ".");
    }

    private void channel(ShadowReport.Channel channel) {
        Tally tally = channel.tally();
        page.heading("Channel " + channel.name());
        channel.problem().ifPresent(why -> page.paragraph("The shadow cannot follow this channel: " + why + "."));
        if (channel.height() == 0) {
            return;
        }
        page.table(List.of(
                List.of("measure", "value"),
                List.of("height of the shadow", number(channel.height())),
                List.of("height of the Go peer", number(channel.goHeight())),
                List.of("blocks compared", number(tally.getComparedBlocks())),
                List.of("transactions compared", number(tally.getComparedTransactions())),
                List.of("commit hashes compared", number(tally.getComparedHashes())),
                List.of("blocks that differ", number(tally.getDifferentBlocks())),
                List.of("blocks on which Fabric's releases disagree", number(tally.getDisputedBlocks())),
                List.of(
                        "transactions per second, without pauses",
                        number(Math.round(channel.transactionsPerSecond())))));
        differences(channel);
        disputes(tally);
        state(channel);
        trust(channel);
        table(
                List.of("validation code on the Go peer", "transactions"),
                tally.getCodesMap().entrySet().stream()
                        .sorted(Map.Entry.<String, Long>comparingByValue()
                                .reversed()
                                .thenComparing(Map.Entry::getKey))
                        .map(code -> List.of(code.getKey(), number(code.getValue()))));
        failures(channel);
    }

    private void differences(ShadowReport.Channel channel) {
        for (Differences.InBlock block : channel.differences()) {
            page.paragraph("Block " + block.block() + " differs."
                    + block.saved().map(file -> " It is saved as " + file + ".").orElse(""));
            block.texts().forEach(page::paragraph);
        }
        if (channel.tally().getDifferentBlocks() > channel.differences().size()) {
            page.paragraph("The differences of the further blocks are in the shadow's directory, in differences/"
                    + channel.name() + ".");
        }
        if (!channel.differences().isEmpty()) {
            page.paragraph(
                    "Please report these differences. A saved block contains your business data, so check it before you share it.");
        }
    }

    private void disputes(Tally tally) {
        if (tally.getDisputedBlocks() > 0) {
            page.paragraph("Fabric's releases disagree on " + count(tally.getDisputedBlocks(), "block")
                    + ". A new peer whose release has other results there must join from a later snapshot. Set"
                    + " ledger.fabricRelease before the switch, or the channel stops at the next such block.");
            table(
                    List.of("first disputed transactions"),
                    tally.getDisputesList().stream().map(List::of));
        }
    }

    private void state(ShadowReport.Channel channel) {
        Tally.State state = channel.tally().getState();
        String snapshot = "the Go peer's snapshot of block " + state.getBlock();
        if (!channel.tally().hasState()) {
            page.paragraph(
                    "The state was not compared. Run 'peer snapshot submitrequest' on the Go peer, and the shadow compares"
                            + " that snapshot if it can read it; see --peer-snapshots.");
        } else if (state.getDifferentKeys() == 0) {
            page.paragraph("The state equals " + snapshot + " in all " + count(state.getKeys(), "key") + "."
                    + (state.getBlock() < channel.height() - 1
                            ? " The state after later blocks was not compared."
                            : ""));
        } else {
            page.paragraph("The state differs from " + snapshot + " in " + number(state.getDifferentKeys()) + " of "
                    + count(state.getKeys(), "key")
                    + ". Either peer may be wrong. Compare that snapshot with another peer's,"
                    + " using 'grapevine ledger compare --state'.");
            table(
                    List.of("first differences"),
                    state.getDifferencesList().stream().map(List::of));
        }
        channel.snapshotFailure().ifPresent(page::paragraph);
    }

    private void trust(ShadowReport.Channel channel) {
        Tally tally = channel.tally();
        page.paragraph(
                (channel.first() == 0
                                ? "The genesis block was taken on trust, as every peer takes it."
                                : "The state before block " + channel.firstDecided()
                                        + " was taken on trust from a snapshot."
                                        + " A takeover does not adopt this shadow if the Go peer has blocks before "
                                        + channel.first() + ".")
                        + (tally.getTrustedCount() == 0
                                ? ""
                                : " The Go peer's validation codes were taken on trust for the following blocks. A takeover does the same,"
                                        + " but Grapevine cannot validate a new block of these kinds, unless only the choice of a code is random."));
        table(
                List.of("blocks", "first", "last", "reason"),
                tally.getTrustedList().stream()
                        .map(trusted -> List.of(
                                number(trusted.getBlocks()),
                                Long.toString(trusted.getFirstBlock()),
                                Long.toString(trusted.getLastBlock()),
                                trusted.getReason())));
        long withoutHash = channel.height() - channel.firstDecided() - tally.getComparedHashes();
        if (withoutHash > 0) {
            page.paragraph(
                    "The writes of " + count(withoutHash, "block")
                            + " were not compared. A ledger from before Fabric v1.4.2 has no commit hashes,"
                            + " and with CouchDB, the hash of a block that changes only a key's metadata depends on the Go peer's cache.");
        }
    }

    private void failures(ShadowReport.Channel channel) {
        Conflicts conflicts = channel.contention().toMessage();
        if (conflicts.getKeysCount() > 0) {
            page.paragraph("These keys have caused the most of the " + count(conflicts.getConflicts(), "conflict")
                    + " since block " + conflicts.getFirstBlock() + ":");
        }
        table(
                List.of("chaincode", "conflicts", "last block", "key"),
                conflicts.getKeysList().stream()
                        .map(key -> List.of(
                                key.getChaincode(),
                                number(key.getConflicts()),
                                Long.toString(key.getLastBlock()),
                                ConflictsCommand.name(key))));
        if (!channel.invalid().isEmpty()) {
            page.paragraph(
                    "These are the newest invalid transactions. 'grapevine ledger explain --shadow DIR' explains any other.");
        }
        table(
                List.of("position", "reason"),
                channel.invalid().stream()
                        .map(invalid -> List.of(invalid.place().toString(), invalid.code() + ": " + invalid.reason())));
    }

    private void costs() {
        page.heading("Resources and takeover");
        page.table(List.of(
                List.of("measure", "value"),
                List.of("CPU time", time(report.state().getCpuNanos() / 1e9)),
                List.of("peak memory", mebibytes(report.state().getPeakMemoryBytes())),
                List.of("disk space of the ledgers", mebibytes(report.diskBytes())),
                List.of("estimated validation in a takeover", time(report.takeoverSeconds())),
                List.of(
                        "the same if it adopts this shadow",
                        report.hasDifferences()
                                ? "not possible, because there are differences"
                                : time(report.adoptionSeconds()))));
        page.paragraph(
                "The estimates assume the speed so far. A takeover also needs the start of a peer and the import of the Go peer's private data,"
                        + " and a peer needs further space for that data and for the indexes of rich queries."
                        + (report.state().getMspId().isEmpty()
                                ? " This shadow began without --msp-id, so a takeover that adopts it must first search all blocks for private data."
                                : ""));
    }

    private void table(List<String> header, Stream<List<String>> rows) {
        page.table(Stream.concat(Stream.of(header), rows).toList());
    }

    private static String number(long value) {
        return String.format(Locale.ROOT, "%,d", value);
    }

    private static String count(long value, String noun) {
        return number(value) + " " + noun + (value == 1 ? "" : "s");
    }

    private static String mebibytes(long bytes) {
        return number((bytes + (1 << 20) - 1) >> 20) + " MiB";
    }

    private static String time(double seconds) {
        if (seconds < 1) {
            return "under 1 s";
        }
        long minutes = Math.round(seconds / 60);
        return seconds < 120
                ? Math.round(seconds) + " s"
                : minutes < 120 ? minutes + " min" : minutes / 60 + " h " + minutes % 60 + " min";
    }
}
