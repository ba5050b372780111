package dev.grapevine.cli.dev;

import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.base.Preconditions;
import com.google.protobuf.ByteString;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.devnet.layout.Shell;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes a call as a command for a POSIX shell, which sends the same bytes and needs no variables. */
record CallCommand(String peer, boolean tls, MemberFiles user, String channel, GatewayClient.Call call) {
    private static final Pattern BARE = Pattern.compile("[\\w@:./-][\\w@:./=-]*");

    /** A terminal or a locale may change anything but printable ASCII, and the command would read the escape of a composite key. */
    private static final Pattern FRAGILE = Pattern.compile("[^ -~\\n]|\\\\u0000");

    String query() throws IOException {
        return line("query", List.of());
    }

    String invoke(List<String> endorsers) throws IOException {
        List<String> options = new ArrayList<>();
        endorsers.forEach(mspId -> options.add("--endorsing-orgs=" + mspId));
        if (call.input().getIsInit()) {
            options.add("--init");
        }
        return line("invoke", options);
    }

    private String line(String verb, List<String> options) throws IOException {
        List<String> words =
                new ArrayList<>(List.of("grapevine", "chaincode", verb, "-c", channel, "-n", call.chaincode()));
        words.addAll(List.of("--peer=" + peer, "--msp-id=" + user.mspId()));
        words.addAll(tls ? List.of("--identity=" + user.directory()) : List.of("--msp-dir=" + user.msp(), "--tls-ca="));
        words.addAll(options);
        for (Map.Entry<String, ByteString> entry : call.transientData().entrySet()) {
            words.add("--transient=" + transientEntry(entry.getKey(), entry.getValue()));
        }
        words.add("--");
        words.addAll(arguments());
        return words.stream().map(Shell.POSIX::quote).collect(Collectors.joining(" "));
    }

    private List<String> arguments() throws IOException {
        List<ByteString> all = call.input().getArgsList();
        Preconditions.checkArgument(
                all.stream().allMatch(ByteString::isValidUtf8), "a command cannot pass an argument that is not UTF-8");
        List<String> texts = all.stream().map(ByteString::toStringUtf8).toList();
        return BARE.matcher(texts.get(0)).matches() && texts.stream().noneMatch(FRAGILE.asPredicate())
                ? texts
                : List.of(json("Args", texts));
    }

    private static String transientEntry(String key, ByteString value) throws IOException {
        return key.matches("\\w[\\w.-]*")
                        && !FRAGILE.matcher(value.toStringUtf8()).find()
                ? key + "=" + value.toStringUtf8()
                : json(key, Base64.getEncoder().encodeToString(value.toByteArray()));
    }

    private static String json(String member, Object value) throws IOException {
        return new ObjectMapper()
                .writer()
                .with(JsonWriteFeature.ESCAPE_NON_ASCII)
                .writeValueAsString(Map.of(member, value))
                .replace("\177", "\\u007F");
    }
}
