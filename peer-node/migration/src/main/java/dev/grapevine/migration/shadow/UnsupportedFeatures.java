package dev.grapevine.migration.shadow;

import dev.grapevine.migration.takeover.ChannelSurvey;
import java.util.ArrayList;
import java.util.List;

/** Words the features of a channel with which Grapevine could not validate its next blocks, or endorse its chaincodes. */
final class UnsupportedFeatures {
    private UnsupportedFeatures() {}

    /** Returns a clause for each feature. Like {@code doctor}, it accepts legacy chaincode that the Go peer cannot run either. */
    static List<String> of(ChannelSurvey survey, ShadowSource source) {
        List<String> features = new ArrayList<>();
        survey.unvalidated().forEach(feature -> features.add(feature.description()));
        survey.endorsementPlugins()
                .forEach((chaincode, plugin) ->
                        features.add("chaincode " + chaincode + " has the endorsement plugin " + plugin));
        for (String chaincode : survey.legacyChaincodes()) {
            if (source.directory()
                    .filter(goPeer -> goPeer.lacksLegacyPackage(chaincode))
                    .isEmpty()) {
                features.add("chaincode " + chaincode + " uses the legacy lifecycle");
            }
        }
        return features;
    }
}
