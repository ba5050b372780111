package dev.grapevine.peer.takeover;

import dev.grapevine.base.files.FileLookup;
import dev.grapevine.migration.takeover.ChannelSurvey;
import dev.grapevine.migration.takeover.GoPeerChains;
import dev.grapevine.node.doctor.Finding;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Turns the survey of one channel into findings.
 *
 * @param directory the Go peer's data directory
 */
record ChannelCheck(ChannelSurvey survey, Path directory) {
    private static final String SNAPSHOT = "Take a snapshot on the Go peer with 'peer snapshot submitrequest'";

    List<Finding> run() {
        return run(List.of());
    }

    /** @param refusals the findings about reads that will fail */
    List<Finding> run(List<Finding> refusals) {
        String channel = "channel " + survey.channel();
        if (survey.failure().isPresent()) {
            return List.of(Finding.wrong(
                    channel + " cannot be taken over: " + survey.failure().get(),
                    "",
                    SNAPSHOT + " if it has joined from one, or join the channel again after the replacement."));
        }
        List<Finding> findings = new ArrayList<>();
        for (ChannelSurvey.Feature feature : survey.unvalidated()) {
            findings.add(Finding.wrong(
                    channel + " would not be validated from block " + feature.block() + " on: " + feature.description(),
                    "",
                    feature.inForce()
                            ? "The channel still has this feature. Keep the Go peer for it, or remove the feature first."
                            : "Only earlier blocks have this feature. " + SNAPSHOT
                                    + ". After the replacement, unjoin the channel and join it from that snapshot."));
        }
        for (ChannelSurvey.Feature feature : survey.trusted()) {
            findings.add(Finding.note(
                    channel + " has earlier blocks that Grapevine cannot validate, from block " + feature.block()
                            + " on: " + feature.description(),
                    "",
                    "The takeover uses the Go peer's validation codes for those blocks, and validates the others."));
        }
        survey.endorsementPlugins()
                .forEach((chaincode, plugin) -> findings.add(Finding.wrong(
                        "chaincode " + chaincode + " in " + channel + " has the endorsement plugin " + plugin,
                        "",
                        "Grapevine cannot endorse it. Keep the Go peer, or commit a definition with escc.")));
        survey.legacyChaincodes().forEach(chaincode -> findings.add(legacy(chaincode, channel)));
        survey.damage()
                .ifPresent(damage -> findings.add(Finding.note(
                        "the copy of " + channel + " would stop early: " + damage,
                        "",
                        "The remaining blocks come from the network, and this check has not seen them.")));
        findings.addAll(refusals);
        if (findings.stream().noneMatch(Finding::isWrong)) {
            findings.add(Finding.good(channel + " can be taken over at height " + survey.height()));
        }
        if (survey.paused()) {
            findings.add(Finding.note(channel + " is paused", "", "It stays paused until 'peer node resume'."));
        }
        return findings;
    }

    /** A Go peer runs such a chaincode only if it has its package, in a file {@code NAME.VERSION}. */
    private Finding legacy(String chaincode, String channel) {
        String what = "chaincode " + chaincode + " in " + channel + " uses the legacy lifecycle, so Grapevine cannot"
                + " run it";
        String remedy = "Define it again with 'peer lifecycle chaincode', which keeps its state.";
        return FileLookup.existsUnchecked(directory.resolve("chaincodes"))
                        && !new GoPeerChains(directory).lacksLegacyPackage(chaincode)
                ? Finding.wrong(what, "", remedy)
                : Finding.note(what + "; the Go peer has no package for it either", "", remedy);
    }
}
