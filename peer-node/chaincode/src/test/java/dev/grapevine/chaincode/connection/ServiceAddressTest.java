package dev.grapevine.chaincode.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.json.JsonException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceAddressTest {
    private static final String VARIABLE = "CHAINCODE_AS_A_SERVICE_BUILDER_CONFIG";

    private static ServiceAddress parse(String json) throws JsonException {
        return ServiceAddress.parse(
                ByteString.copyFromUtf8(json), TemplateValues.of(Map.of(VARIABLE, "{\"site\": \"south\"}")));
    }

    @ParameterizedTest
    @CsvSource({
        "shop:9999, shop:9999",
        "[::1]:9999, [::1]:9999",
        ":9999, localhost:9999",
        "dns:///shop:9999, shop:9999",
        "dns:shop:9999, shop:9999",
        "dns:///shop, shop:443",
        "passthrough:///shop:9999, shop:9999",
        "dns:9999, dns:9999",
        "unix:9999, unix:9999"
    })
    void theAddressIsATargetOfGrpcForGo(String target, String dialled) throws JsonException {
        assertThat(parse("{\"address\": \"" + target + "\"}").address()).hasToString(dialled);
    }

    @Test
    void eachPeerTakesItsOwnBranchOfAddressAndCertificates() throws JsonException {
        ServiceAddress address = parse("""
                {"address": "{{if eq .site \\"north\\"}}a:1{{else if eq .site \\"south\\"}}b:2{{end}}",
                 "TLS_Required": true, "client_auth_required": true, "root_cert": "CA\\n", "client_cert": "{{.site}}",
                 "client_key": "{{if eq .site \\"north\\"}}A\\n{{else}}B\\n{{end}}"}""");

        assertThat(address.address()).hasToString("b:2");
        assertThat(address.tls()).contains(new ServiceAddress.Tls("CA\n", "south", "B\n", ""));
    }

    @Test
    void templatesOfUnusedCertificatesAreNotRun() throws JsonException {
        assertThat(parse("{\"address\": \"a:1\", \"root_cert\": \"{{.absent}}\"}")
                        .tls())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"\"1m30s\", PT90S", "\"0s\", PT3S", "null, PT3S", "1e10, PT10S", "\"48h\", PT1H"})
    void theDialTimeoutIsADurationOrNanoseconds(String value, Duration expected) throws JsonException {
        assertThat(parse("{\"address\": \"a:1\", \"dial_timeout\": " + value + "}")
                        .dialTimeout())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
    [] | the document must be an object, not an array
    {} | "address" is missing or empty
    {"address": 9999} | "address" must be a string, not 9999
    {"address": "http://a:1"} | "address" is 'http://a:1', not host:port
    {"address": "unix:///run/shop.sock"} | Unix sockets are not supported
    {"address": "dns://resolver/a:1"} | choosing a DNS server is not supported
    {"address": "{{.other}}:1"} | no entry for key "other"; CHAINCODE_AS_A_SERVICE_BUILDER_CONFIG has the keys [site]
    {"address": "{{if not .site}}a:1{{end}}"} | "address" has a template that produces nothing
    {"address": "a:1", "dial_timeout": 10} | "dial_timeout" is '10ns', not a duration of at least 1ms
    {"address": "a:1", "dial_timeout": "10"} | "dial_timeout" is '10', not a duration
    {"address": "a:1", "tls_required": "yes"} | "tls_required" must be true or false, not the string "yes"
    {"address": "a:1", "tls_required": 1} | "tls_required" must be true or false, not 1
    {"address": "a:1", "tls_required": true} | "root_cert" is missing or empty, but tls_required is true
    {"address": "a:1", "tls_required": true, "root_cert": "x", "client_auth_required": true} | "client_cert" is missing
    """)
    void aMistakeIsNamedWithItsPosition(String json, String error) {
        assertThatThrownBy(() -> parse(json))
                .hasMessageStartingWith("connection.json, line 1, column ")
                .hasMessageContaining(error);
    }

    @Test
    void theVariableMustHoldAnObject() {
        assertThatThrownBy(() -> TemplateValues.of(Map.of(VARIABLE, "{peername:peer0}")))
                .hasMessage(
                        VARIABLE
                                + ", line 1, column 2: Unexpected character ('p' (code 112)): was expecting double-quote to start field name");
        assertThatThrownBy(() -> TemplateValues.of(Map.of(VARIABLE, "\"peer0\"")))
                .hasMessageContaining("must be an object");
    }
}
