package dev.grapevine.devnet;

import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.devnet.contract.ContractSpec;
import dev.grapevine.devnet.layout.DefaultDirectory;
import dev.grapevine.devnet.layout.FabloProject;
import dev.grapevine.devnet.layout.Layout;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Finds the settings that work, but that the developer may not have meant. */
record StartWarnings(Layout layout, List<ContractSpec> contracts) {
    List<String> all() throws IOException {
        List<String> warnings = new ArrayList<>(layout.exposure().warnings());
        layout.fablo()
                .filter(project -> !project.ignored().isEmpty())
                .ifPresent(project -> warnings.add("note: the network ignores these settings of " + project.file()
                        + ": " + String.join("; ", project.ignored())));
        for (String name : layout.fablo().map(FabloProject::images).orElse(List.of())) {
            warnings.add("warning: the chaincode " + name
                    + " does not run, because it has only an image; name its sources in 'directory'");
        }
        DefaultDirectory.enclosing(layout.root(), ContractSpec.sourcesOf(contracts))
                .ifPresent(contract -> warnings.add("warning: the network's private keys in " + layout.root()
                        + " lie inside the contract " + contract
                        + "; move them out before you package the contract or build its image"));
        for (Organisation organisation : layout.organisations()) {
            if (organisation.mspId().name().endsWith("MSPMSP")) {
                warnings.add("warning: the organisation " + organisation + " gets the MSP ID " + organisation.mspId()
                        + "; leave MSP out of its name, or set its MSP ID");
            }
        }
        return warnings;
    }
}
