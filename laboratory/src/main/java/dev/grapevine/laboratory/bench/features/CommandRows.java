package dev.grapevine.laboratory.bench.features;

import com.google.common.base.Splitter;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Installation;
import dev.grapevine.cli.demo.NodeProcess;
import dev.grapevine.laboratory.bench.rig.LoadChaincode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The rows that time the {@code grapevine} command beside Fabric's {@code peer} and {@code cryptogen}. */
final class CommandRows {
    private static final int ROUNDS = 4;

    /** An organisation has four peers, ten users and an administrator. */
    private static final int IDENTITIES = 15;

    private CommandRows() {}

    static List<Row> of(Size size) {
        int organisations = size.of(30);
        return List.of(
                new Row("command: channel info", Row.Kind.COMMAND, size.of(ROUNDS), CommandRows::channelInfo),
                new Row("command: chaincode query", Row.Kind.COMMAND, size.of(ROUNDS), CommandRows::query),
                new Row(
                        "command: crypto generate, " + IDENTITIES * organisations + " identities",
                        Row.Kind.COMMAND,
                        1,
                        stand -> cryptogen(stand).map(Files::isExecutable).orElse(true),
                        stand -> generate(stand, organisations)));
    }

    /** Returns a command line with variables. A single space separates the arguments, so two spaces enclose an empty one. */
    static List<String> line(Stand stand, Map<String, String> variables, String ours, String theirs) {
        List<String> line = new ArrayList<>(List.of("env"));
        variables.forEach((name, value) -> line.add(name + "=" + value));
        line.addAll(stand.goPeer().map(program -> List.of(program.toString())).orElseGet(CommandRows::grapevine));
        line.addAll(Splitter.on(' ').splitToList(stand.isGo() ? theirs : ours));
        return line;
    }

    /** The launcher chooses the JVM's options for each command. It names itself, unless this process was started without it. */
    private static List<String> grapevine() {
        return Optional.ofNullable(System.getProperty("grapevine.launcher"))
                .map(List::of)
                .orElseGet(() -> NodeProcess.java(Installation.MAIN_CLASS, List.of(), List.of()));
    }

    private static Optional<Path> cryptogen(Stand stand) {
        return stand.goPeer().map(program -> program.resolveSibling("cryptogen"));
    }

    private static Cost call(Stand stand, Client peer, String ours, String theirs, String expected) {
        Map<String, String> variables = new HashMap<>(peer.peer().variables());
        variables.put("CORE_PEER_MSPCONFIGPATH", stand.admin().msp().toString());
        return Cost.ofCommand(line(stand, variables, ours, theirs), expected);
    }

    private static Cost channelInfo(Stand stand) {
        Client peer = stand.ledgers().leaderIn(Chain.STATE);
        String channel = " -c " + Chain.STATE.channel();
        String height = "\"height\":" + peer.height(Chain.STATE);
        return call(stand, peer, "channel info --json" + channel, "channel getinfo" + channel, height);
    }

    private static Cost query(Stand stand) {
        String target = Chain.STATE.channel() + " -n " + LoadChaincode.NAME;
        return call(
                stand,
                stand.ledgers().withKeys(),
                "chaincode query -c " + target + " range  0 123",
                "chaincode query -C " + target + " -c {\"Args\":[\"range\",\"\",\"0\",\"123\"]}",
                "123\n");
    }

    private static Cost generate(Stand stand, int organisations) {
        Path config = stand.directory().resolve("crypto-config.yaml");
        Stream<String> entries = IntStream.rangeClosed(1, organisations)
                .mapToObj(number -> "- {Name: Org" + number + ", Domain: org" + number
                        + ".local, EnableNodeOUs: true, Template: {Count: 4}, Users: {Count: 10}}");
        try {
            Files.write(config, Stream.concat(Stream.of("PeerOrgs:"), entries).toList());
        } catch (IOException e) {
            throw new CommandFailure("cannot write", config, e);
        }
        List<String> line = new ArrayList<>();
        cryptogen(stand).ifPresentOrElse(program -> line.add(program.toString()), () -> {
            line.addAll(grapevine());
            line.add("crypto");
        });
        Path keys = stand.directory().resolve("crypto-config");
        line.addAll(List.of("generate", "--config", config.toString(), "--output", keys.toString()));
        return Cost.ofCommand(line, "org" + organisations + ".local");
    }
}
