package dev.grapevine.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.base.ChildJvm;
import dev.grapevine.devnet.DevContract;
import dev.grapevine.devnet.DevNetwork;
import dev.grapevine.devnet.DevNetworkBuilder;
import dev.grapevine.devnet.HeldBlock;
import dev.grapevine.devnet.build.JavaToolchain;
import dev.grapevine.devnet.check.Finding;
import dev.grapevine.node.server.Ports;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.hyperledger.fabric.client.Contract;
import org.hyperledger.fabric.client.EndorseException;
import org.hyperledger.fabric.client.GatewayException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Edits a contract while it runs. Its build is a script that copies a prepared jar. */
@Tag("system")
@Timeout(300)
@Tag("full")
class ReloadTest {
    private static final String SORTED = "{\"selector\": {\"size\": {\"$gt\": 0}}, \"sort\": [\"size\"]}";

    @TempDir
    Path sources;

    private final BlockingQueue<String> output = new LinkedBlockingQueue<>();
    private final Gateways gateways = new Gateways();

    @AfterEach
    void disconnect() {
        gateways.close();
    }

    @Test
    void anEditReplacesTheContractUnlessItFailsAndTheStateStays() throws Exception {
        write("pom.xml", "");
        write("mvnw", "#!/bin/sh\nmkdir -p target; cp \"$(cat src/main/version).jar\" target/chaincode.jar");
        assertThat(sources.resolve("mvnw").toFile().setExecutable(true)).isTrue();
        for (String version : List.of("one", "two", "broken")) {
            prepareJar(version);
        }
        write("src/main/version", "one");
        DevNetworkBuilder builder = DevNetwork.builder()
                .organisations("Org1")
                .directory(sources.resolve("network"))
                .port(Ports.freeRun(3))
                .contract(DevContract.ofDirectory("test", sources)
                        .withFirstCall("swap", "seed", "planted")
                        .withSideEffects())
                .reloading()
                .output(output::add);
        long height;

        try (DevNetwork network = builder.start()) {
            Contract contract = contractOf(network);
            contract.submitTransaction("swap", "box", "{\"size\":1}");
            contract.submitTransaction("putRandom", "number");
            contract.evaluateTransaction("putRandom", "number");
            assertThat(network.findings())
                    .as("the findings without a second simulation")
                    .extracting(Finding::kind)
                    .containsExactly(Finding.Kind.WRITE_IN_QUERY);

            write("src/main/version", "typo");
            assertThat(outputUntil("keeps running")).contains("the build failed", "typo.jar");
            write("src/main/version", "broken");
            assertThat(outputUntil("keeps running")).contains("exited with status 1", "this version cannot start");
            assertThat(contract.evaluateTransaction("version")).asString().isEqualTo("one");
            assertThatThrownBy(() -> contract.submitTransaction("crash")).isInstanceOf(EndorseException.class);
            assertThat(contract.evaluateTransaction("version"))
                    .as("the build that restarts")
                    .asString()
                    .isEqualTo("one");

            HeldBlock held = network.holdBlock("mychannel");
            write("src/main/version", "two");
            outputUntil("running ./mvnw");

            assertThat(contract.evaluateTransaction("version"))
                    .as("a call during the reload")
                    .asString()
                    .isEqualTo("two");
            outputUntil("reloaded");
            assertThat(network.findings()).as("the findings of the new code").isEmpty();
            assertThat(held.isHeld())
                    .as("the block is held after a change of code")
                    .isTrue();

            assertThatThrownBy(() -> contract.evaluateTransaction("first", SORTED))
                    .as("a sorted query without its index")
                    .isInstanceOf(GatewayException.class);
            write("META-INF/statedb/couchdb/indexes/size.json", "{\"index\": {\"fields\": [\"size\"]}}");
            outputUntil("reloaded");
            assertThat(held.isHeld()).as("the block is held after a deployment").isFalse();
            write("collections_config.json", "[{\"name\": \"secrets\", \"policy\": \"OR('Org1MSP.member')\"}]");
            outputUntil("running ./mvnw");
            contract.submitTransaction("putPrivate", "price", "9");
            assertThat(contract.evaluateTransaction("first", SORTED)).asString().isEqualTo("box");
            height = network.ledger("mychannel", "Org1").height();
        }
        assertThat(ProcessHandle.current().descendants()).isEmpty();

        try (DevNetwork network = builder.start()) {
            assertThat(contractOf(network).evaluateTransaction("getPrivate", "price"))
                    .asString()
                    .isEqualTo("9");
            assertThat(network.ledger("mychannel", "Org1").height())
                    .as("the height without a new deployment or first call")
                    .isEqualTo(height);
        }
        try (DevNetwork network = builder.reset().start()) {
            assertThat(contractOf(network).evaluateTransaction("get", "box")).isEmpty();
            assertThat(contractOf(network).evaluateTransaction("get", "seed"))
                    .asString()
                    .isEqualTo("planted");
        }
    }

    @Test
    void aDebuggerMayStartItsProcessLateAndAgain() throws Exception {
        try (DevNetwork network = DevNetwork.builder()
                .organisations("Org1")
                .contract(DevContract.ofClassPath("test", TestChaincode.class).withDebugger())
                .output(output::add)
                .start()) {
            ProcessBuilder debugger = new ProcessBuilder(new ArrayList<>(JavaToolchain.command(
                            ChildJvm.java(), System.getProperty("java.class.path"), TestChaincode.class.getName())))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD);
            String instructions = outputUntil("argument:");
            Pattern.compile("(CORE_\\w+)=(\\S+)")
                    .matcher(instructions)
                    .results()
                    .forEach(variable -> debugger.environment().put(variable.group(1), variable.group(2)));
            debugger.command().add(instructions.substring(instructions.lastIndexOf(' ') + 1));

            for (String before : List.of("", "set")) {
                Process process = debugger.start();
                try {
                    assertThat(contractOf(network).submitTransaction("swap", "key", "set"))
                            .asString()
                            .isEqualTo(before);
                } finally {
                    process.destroyForcibly().waitFor();
                }
                outputUntil("has disconnected");
            }
        }
    }

    private Contract contractOf(DevNetwork network) {
        return gateways.of(network.user("User1", "Org1"))
                .getNetwork("mychannel")
                .getContract("test");
    }

    private String outputUntil(String text) throws InterruptedException {
        StringJoiner lines = new StringJoiner("\n");
        while (!lines.toString().contains(text)) {
            String line = output.poll(2, TimeUnit.MINUTES);
            assertThat(line).as("a line with '%s' after:\n%s", text, lines).isNotNull();
            lines.add(line);
        }
        return lines.toString();
    }

    /** Saves a file in one step, so that the network sees one change. */
    private void write(String file, String content) throws IOException {
        Files.createDirectories(sources.resolve(file).getParent());
        Files.move(
                Files.writeString(sources.resolve(".draft"), content),
                sources.resolve(file),
                StandardCopyOption.ATOMIC_MOVE);
    }

    private void prepareJar(String version) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, TestChaincode.class.getName());
        manifest.getMainAttributes()
                .put(
                        Attributes.Name.CLASS_PATH,
                        Pattern.compile(File.pathSeparator)
                                .splitAsStream(System.getProperty("java.class.path"))
                                .map(entry -> Path.of(entry).toUri().toString())
                                .collect(Collectors.joining(" ")));
        try (JarOutputStream jar =
                new JarOutputStream(Files.newOutputStream(sources.resolve(version + ".jar")), manifest)) {
            jar.putNextEntry(new JarEntry("version"));
            jar.write(version.getBytes(StandardCharsets.UTF_8));
        }
    }
}
