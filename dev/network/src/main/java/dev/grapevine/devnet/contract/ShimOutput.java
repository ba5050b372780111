package dev.grapevine.devnet.contract;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Filters the lines of one contract process. It hides the shims' reports of their progress, and their errors that the network prints in a line
 * of its own. Every line that it does not know is shown. The Go shim prints nothing. One thread at a time may use it.
 */
final class ShimOutput implements Consumer<String> {
    private static final Pattern NODE_RECORD = Pattern.compile("\\d{4}-\\S+Z (\\w+) +(\\[\\S+]) *(.*)");
    private static final Pattern JAVA_RECORD =
            Pattern.compile("(?:Thread\\[.*?] )?\\d\\d:\\d\\d:\\d\\d:\\d{3} ([A-Z]+) +(\\S+ \\S+) +(.*)");

    private static final String NODE_SHIM = "\\[(c-api:)?(\\./)?(lib|contracts-spi|fabric-shim)/\\S+] ";
    private static final String JAVA_SHIM = "org\\.hyperledger\\.fabric\\.(contract|shim|metrics|traces)\\.";
    private static final String NODE_USAGE = "fabric-chaincode-node (start --peer|server --chaincode)";
    private static final String STACK = "\\s+(at |\\.\\.\\. \\d+ more)";
    private static final String NOTHING = "(?!)";

    /**
     * A kind of log record that is hidden.
     *
     * @param first matches the beginning of its level, logger and message
     * @param further matches the beginnings of its further lines
     * @param last is found in its last line, if any line may be a further one
     */
    private record Noise(Pattern first, Pattern further, Pattern last) {
        Noise(String first, String further) {
            this(first, further, NOTHING);
        }

        Noise(String first, String further, String last) {
            this(Pattern.compile(first), Pattern.compile(further), Pattern.compile(last));
        }
    }

    private static final List<Noise> NOISE = List.of(
            new Noise("info " + NODE_SHIM, "Command succeeded"),
            // The shim lists its options before any error of a contract that cannot be loaded.
            new Noise(NODE_USAGE, "$|Options:|\\s+-"),
            // A FAILED line has these refusals. Errors with other names, such as TypeError, are bugs.
            // A refusal may have several lines, and the shim logs the second record right after the first.
            new Noise(
                    "error " + NODE_SHIM + "\\[\\S+] (Error: |Expected \\d+ param|\\S+ contract-api.Contract unknown)",
                    ""),
            new Noise("error " + NODE_SHIM + ".* returned error response \\[(?!\\w+Error: )", "", "]\\. Sending"),
            // A finding or a FAILED line explains why the transaction had ended.
            new Noise(
                    "error \\S+ Unhandled Rejection reason Error: \\w+ failed: .*: no ledger context",
                    STACK + "|\\s+<rejected>|}"),
            new Noise("INFO " + JAVA_SHIM + ".* Metadata follows:", "\\s|}"),
            new Noise("INFO " + JAVA_SHIM + ".* Got the invoke request for:.*[^\\]]$", ""),
            new Noise("INFO (" + JAVA_SHIM + "|io\\.grpc\\.|io\\.opentelemetry\\.)", "CORE_\\w+: "),
            new Noise("SEVERE \\S+ error .*org\\.hyperledger\\.fabric\\.shim\\.ChaincodeException\\b", STACK),
            new Noise("SEVERE " + JAVA_SHIM + ".* Invoke failed with error code", NOTHING));

    private static final Pattern BROKEN_TRANSFORMER =
            Pattern.compile("TypeError: .*(classToPlain|plainToClass)\\)? is not a function");

    private static final String UNMERGED_SERVICES =
            "java.lang.IllegalArgumentException: Address types of NameResolver 'unix'";

    private final Consumer<String> shown;
    private Optional<Noise> hidden = Optional.empty();

    ShimOutput(Consumer<String> shown) {
        this.shown = shown;
    }

    @Override
    public void accept(String line) {
        Optional<String> entry = Stream.of(NODE_RECORD, JAVA_RECORD)
                .map(format -> format.matcher(line))
                .filter(Matcher::matches)
                .findFirst()
                .map(parts -> parts.group(1) + " " + parts.group(2) + " " + parts.group(3))
                .or(() -> Optional.of(line).filter(plain -> plain.startsWith("fabric-chaincode-node ")));
        hidden = entry.isPresent()
                ? NOISE.stream()
                        .filter(noise -> noise.first().matcher(entry.get()).lookingAt())
                        .findFirst()
                : hidden.filter(noise -> noise.further().matcher(line).lookingAt());
        if (hidden.isEmpty()) {
            if (BROKEN_TRANSFORMER.matcher(line).find()) {
                shown.accept(
                        "hint: class-transformer 0.4.1 causes the following error; run 'npm install --save-exact class-transformer@0.4.0'");
            }
            if (line.startsWith(UNMERGED_SERVICES)) {
                shown.accept(
                        "hint: the jar lacks some of gRPC's service files, which causes the following error; "
                                + "add ServicesResourceTransformer to Maven's shade plugin, or mergeServiceFiles() to Gradle's shadowJar");
            }
            shown.accept(entry.orElse(line));
        }
        hidden = hidden.filter(noise -> !noise.last().matcher(line).find());
    }
}
