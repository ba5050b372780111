package dev.grapevine.cli.ledger;

import com.google.common.base.Strings;
import com.google.protobuf.ByteString;
import dev.grapevine.cli.console.KeyText;
import dev.grapevine.cli.console.ValueText;
import dev.grapevine.ledger.form.KeyAccess.Read;
import dev.grapevine.ledger.form.KeyAccess.Write;
import dev.grapevine.ledger.form.RangeQuery;
import dev.grapevine.ledger.form.ReadWriteWalk.Section;
import dev.grapevine.ledger.reason.ClientText;
import dev.grapevine.proto.Hex;
import java.io.PrintWriter;
import java.util.List;
import java.util.function.Consumer;

/** Prints transactions for people. Each fact has a line that begins with its label, and no text of a client can begin another line. */
final class TransactionLines implements Consumer<ShownTransaction> {
    private static final int LABEL_WIDTH = 11;

    private final Signers signers = new Signers();
    private final PrintWriter out;

    TransactionLines(PrintWriter out) {
        this.out = out;
    }

    @Override
    public void accept(ShownTransaction shown) {
        out.println(
                shown.place() + " " + shown.code() + " " + (shown.id().isEmpty() ? "(no ID)" : KeyText.of(shown.id())));
        line("block hash", shown.hashes().own());
        shown.type().ifPresent(type -> line("type", type));
        shown.time().ifPresent(time -> line("timestamp", time + " (the creator's claim)"));
        shown.creator().ifPresent(identity -> signer("creator", identity));
        if (shown.isConfiguration()) {
            shown.updateSigners(identity -> signer("signer", identity));
        }
        shown.endorsers(identity -> signer("endorser", identity));
        shown.chaincode().ifPresent(name -> line("chaincode", ClientText.name(name)));
        List<ByteString> call = shown.call();
        for (int index = 0; index < call.size(); index++) {
            line(index == 0 ? "function" : "argument", text(call.get(index)));
        }
        if (!shown.result().isEmpty()) {
            line("result", text(shown.result()));
        }
        shown.event().ifPresent(event -> {
            line("event", KeyText.of(event.name()));
            line("payload", text(event.payload()));
        });
        shown.sections(this::section);
        if (shown.isMalformed()) {
            line("malformed", "some parts are unreadable, and are not shown");
        }
    }

    private void signer(String label, ByteString identity) {
        line(label, signers.of(identity).text());
    }

    private void section(Section section) {
        boolean isHashed = section.isHashed();
        line("keys of", ClientText.space(section.space()));
        section.reads(read -> read("  read", read, isHashed));
        section.ranges(this::range);
        section.writes(write -> write(write, isHashed));
        section.metadataWrites(write -> {
            ByteString metadata = write.metadata();
            line(
                    "  metadata",
                    key(write.key(), isHashed) + (metadata == null ? " (removed)" : " = 0x" + Hex.of(metadata)));
        });
    }

    private void read(String label, Read read, boolean isHashed) {
        line(label, key(read.key(), isHashed) + (read.version() == null ? " (absent)" : " at " + read.version()));
    }

    private void range(RangeQuery range) {
        line(
                "  range",
                key(range.start(), false)
                        + (range.exhausted() ? " up to " : " up to and including ")
                        + key(range.end(), false)
                        + (range.summary() == null ? "" : " (the block has only hashes of the results)"));
        range.reads().forEach(read -> read("    found", read, false));
    }

    private void write(Write write, boolean isHashed) {
        String key = key(write.key(), isHashed);
        if (write.isPurge()) {
            line("  purge", key);
        } else if (write.isDeletion()) {
            line("  delete", key);
        } else {
            line("  write", key + " = " + (isHashed ? hash(write.value()) : text(write.value())));
        }
    }

    /** The quotation marks show where a key ends. */
    private static String key(ByteString key, boolean isHashed) {
        return isHashed ? hash(key) : '"' + text(key).replace("\"", "\\u0022") + '"';
    }

    private static String hash(ByteString hash) {
        return "sha256:" + Hex.of(hash);
    }

    private static String text(ByteString value) {
        return KeyText.of(ValueText.marked(value));
    }

    private void line(String label, String text) {
        out.println("  " + Strings.padEnd(label, LABEL_WIDTH, ' ') + text);
    }
}
