package dev.grapevine.cli.ledger;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.proto.admin.LedgerOperation;
import dev.grapevine.proto.admin.VerifiedArchive;
import dev.grapevine.proto.admin.VerifiedLedger;
import dev.grapevine.proto.admin.VerifyRequest;
import dev.grapevine.proto.admin.VerifyResult;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Has a running peer look for damage in its files. */
@Command(
        name = "verify",
        description = {
            "Check a running peer's ledgers for damage: the checksums of their files, their hash chains, and their"
                    + " private data against its hashes. The chaincode packages and the archived blocks are checked too.",
            "Only for administrators of its organisation. The exit code is 1 if anything is damaged, the archive has a fault, or a private"
                    + " value is lost."
        },
        mixinStandardHelpOptions = true)
final class VerifyLedgerCommand implements Callable<Integer> {
    @Mixin
    private ConnectionOptions node;

    @Option(
            names = {"-c", "--channel"},
            paramLabel = "NAME",
            description = "The only channel to check; by default all channels.")
    private @Nullable String only;

    @Option(
            names = "--rate",
            paramLabel = "MIB",
            description = "MiB to read per second, or 0 for no limit; by default the peer's"
                    + " ledger.verification.mebibytesPerSecond.")
    private @Nullable Integer rate;

    @Override
    public Integer call() {
        VerifyRequest.Builder request = VerifyRequest.newBuilder();
        if (only != null) {
            request.setChannel(only);
        }
        if (rate != null) {
            if (rate < 0) {
                throw new WrongUsage("--rate must not be negative");
            }
            request.setMebibytesPerSecond(rate);
        }
        VerifyResult result =
                node.operate(LedgerOperation.newBuilder().setVerify(request)).getVerify();
        boolean damaged = result.getLedgersList().stream().anyMatch(ledger -> ledger.getDamageCount() > 0);
        boolean lost = result.getLedgersList().stream()
                .anyMatch(ledger -> new AuditOutput(ledger.getPrivateState()).hasFailed() || hasArchiveFault(ledger));
        ObjectNode json = Json.object().put("intact", !damaged && !lost && result.getDamagedPackagesCount() == 0);
        ArrayNode ledgers = json.putArray("ledgers");
        List<String> lines = new ArrayList<>();
        for (VerifiedLedger ledger : result.getLedgersList()) {
            ObjectNode entry = ledgers.addObject();
            ArrayNode damage = entry.put("channel", ledger.getChannel())
                    .put("blocks", ledger.getBlocks())
                    .put("bytes_read", ledger.getBytes())
                    .putArray("damage");
            ledger.getDamageList().forEach(damage::add);
            AuditOutput audit = new AuditOutput(ledger.getPrivateState());
            lines.add(
                    ledger.getDamageCount() == 0
                            ? ledger.getChannel() + verdict(ledger, audit) + ledger.getBlocks() + " blocks"
                            : ledger.getChannel() + " is damaged:\n  " + String.join("\n  ", ledger.getDamageList()));
            if (ledger.hasArchive()) {
                lines.add(describe(ledger.getArchive(), entry));
            }
            if (ledger.hasPrivateState()) {
                audit.addTo(entry);
                lines.addAll(audit.lines());
            }
        }
        if (!lines.isEmpty()) {
            lines.add("the state, including any values from a snapshot, was not checked against the chain;"
                    + " 'grapevine ledger compare --state' compares it with another peer's");
        }
        if (damaged) {
            lines.add("run 'grapevine ledger repair'");
        }
        result.getDamagedPackagesList().forEach(json.putArray("damaged_packages")::add);
        lines.addAll(result.getDamagedPackagesList());
        node.print(json, lines.isEmpty() ? "this peer has no ledgers" : String.join("\n", lines));
        return json.get("intact").asBoolean() ? 0 : 1;
    }

    private static boolean hasArchiveFault(VerifiedLedger ledger) {
        return !ledger.getArchive().getFault().isEmpty();
    }

    private static String verdict(VerifiedLedger ledger, AuditOutput audit) {
        if (hasArchiveFault(ledger)) {
            return " has a fault in its archive, and none in its own files: ";
        }
        return audit.hasFailed() ? " has intact files: " : " is intact: ";
    }

    private static String describe(VerifiedArchive archive, ObjectNode entry) {
        ObjectNode json = entry.putObject("archive")
                .put("location", archive.getLocation())
                .put("blocks", archive.getBlocks());
        if (archive.getFault().isEmpty()) {
            return "  the archive " + archive.getLocation() + " has all " + archive.getBlocks()
                    + " archived blocks, and they match the ledger's hashes";
        }
        json.put("fault", archive.getFault());
        return "  " + archive.getFault()
                + "\n  configure, mount or restore the archive, or see 'grapevine ledger rebind'";
    }
}
