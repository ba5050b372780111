package dev.grapevine.devnet.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The inputs are shortened output of the shims 2.5. */
class ShimOutputTest {
    private static List<String> shown(String output) {
        List<String> shown = new ArrayList<>();
        output.lines().forEach(new ShimOutput(shown::add));
        return shown;
    }

    @Test
    void theNodeShimsProgressAndRefusalsAreHidden() {
        assertThat(shown("""
                2026-01-02T12:27:31.321Z info [c-api:fabric-shim/cli]     Bootstrap process completed
                  an indented line
                2026-01-02T12:27:31.322Z info [c-api:fabric-shim/cli]
                Command succeeded
                2026-01-02T12:28:33.415Z info [c-api:Assets:audit]        the contract's own line
                2026-01-02T12:28:45.063Z error [c-api:contracts-spi/chaincodefromcontract.js]  [mychannel-ff3f857b] Error: no such asset
                2026-01-02T12:28:45.071Z error [c-api:lib/handler.js]  [mychannel-ff3f857b] Calling chaincode Invoke() returned error response [no such asset]. Sending
                2026-01-02T12:28:37.963Z error [c-api:_]  Unhandled Rejection reason Error: PUT_STATE failed: transaction ID: 50b7: no ledger context promise Promise {
                  <rejected> Error: PUT_STATE failed: transaction ID: 50b7: no ledger context
                      at parseResponse (handler.js:825:15)
                }
                a plain line
                """))
                .containsExactly(
                        "  an indented line", "info [c-api:Assets:audit] the contract's own line", "a plain line");
    }

    @Test
    void theNodeShimsOptionsDoNotBuryASyntaxError() {
        assertThat(shown("""
                fabric-chaincode-node start --peer.address localhost:7051 --chaincode-id-name mycc

                Options:
                      --help          Show help  [boolean]
                  -v, --version       show version information  [boolean]

                /assets/index.js:3
                  -- broken
                """)).containsExactly("/assets/index.js:3", "  -- broken");
    }

    @Test
    void aRefusalOfSeveralLinesIsHiddenWhole() {
        assertThat(shown("""
                2026-01-02T12:28:45.063Z error [c-api:contracts-spi/chaincodefromcontract.js]  [mychannel-ff3f857b] Error: first
                second
                2026-01-02T12:28:45.071Z error [c-api:lib/handler.js]  [mychannel-ff3f857b] Calling chaincode Invoke() returned error response [first
                second]. Sending COMPLETED message back to peer
                a plain line
                """)).containsExactly("a plain line");
    }

    @Test
    void theJavaShimsProgressAndRefusalsAreHidden() {
        assertThat(shown("""
                Thread[main,5,main] 12:28:19:672 INFO    org.hyperledger.fabric.contract.ContractRouter main      Metadata follows:{
                   "contracts": {}
                }
                Thread[#31,fabric-txinvoke:2,5,main] 12:28:46:946 INFO    org.hyperledger.fabric.contract.ContractRouter processRequest  Got the invoke request for:put [two
                lines]
                Thread[fabric-txinvoke:2,5,main] 12:28:47:107 INFO    org.hyperledger.fabric.samples.Assets put     the contract's own line
                Thread[fabric-txinvoke:3,5,main] 12:29:07:556 SEVERE  org.hyperledger.fabric.Logger error   no such assetorg.hyperledger.fabric.shim.ChaincodeException: no such asset
                \tat org.hyperledger.fabric.samples.Assets.read(Assets.java:5)
                Thread[fabric-txinvoke:3,5,main] 12:29:07:574 SEVERE  org.hyperledger.fabric.shim.impl.ChaincodeInvocationTask call  [41aef2f0] Invoke failed with error code 500. Sending ERROR
                a plain line
                """))
                .containsExactly(
                        "INFO org.hyperledger.fabric.samples.Assets put the contract's own line", "a plain line");
    }

    @Test
    void programmingErrorsAndCrashesKeepTheirStacks() {
        String output = """
                2026-01-02T12:28:45.796Z error [c-api:contracts-spi/chaincodefromcontract.js]  [mychannel-a32985e5] TypeError: x is undefined
                    at Assets.read (index.js:22:43)
                2026-01-02T12:28:45.992Z error [c-api:_]  Unhandled Rejection reason Error: no such asset promise Promise {
                      at Assets.read (index.js:21:43)
                }
                Thread[fabric-txinvoke:5,5,main] 12:29:08:007 SEVERE  org.hyperledger.fabric.Logger error   Errororg.hyperledger.fabric.contract.ContractRuntimeException: Error
                Caused by: java.lang.NullPointerException
                \tat org.hyperledger.fabric.samples.Assets.read(Assets.java:6)
                panic: assignment to entry in nil map
                \t/assets/main.go:12 +0x3e5
                """;

        assertThat(shown(output))
                .zipSatisfy(
                        output.lines().toList(),
                        (line, original) -> assertThat(line)
                                .endsWith(original.substring(original.length() - Math.min(original.length(), 15))));
    }

    @Test
    void aJarWithUnmergedServiceFilesGetsAHint() {
        assertThat(
                        shown(
                                "java.lang.IllegalArgumentException: Address types of NameResolver 'unix' for '127.0.0.1:7052'"))
                .hasSize(2)
                .first()
                .asString()
                .contains("ServicesResourceTransformer");
    }

    @Test
    void aBrokenClassTransformerGetsAHint() {
        assertThat(shown("TypeError: classToPlain is not a function"))
                .hasSize(2)
                .first()
                .asString()
                .contains("class-transformer@0.4.0");
    }
}
