package dev.grapevine.laboratory.bench.availability;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.laboratory.bench.rig.Namespaces;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NameServerTest {
    /** The queries ask for the IPv4 and the IPv6 address of a.b, and for the unknown a.c. Each ends with an EDNS record, as Go sends it. */
    @ParameterizedTest
    @CsvSource({
        "016101620000010001, 85800001000100000000, c00c00010001000000000004c612000b",
        "0161016200001c0001, 85800001000000000000, ''",
        "016101630000010001, 85830001000000000000, ''"
    })
    void onlyTheIpv4AddressOfAKnownNameIsAnswered(String question, String header, String answer) {
        ByteBuffer query = bytes("beef01000001000000000001" + question + "00002904d0000000000000");

        assertThat(NameServer.response(query, Map.of("a.b", Namespaces.address(11))))
                .isEqualTo(bytes("beef" + header + question + answer));
    }

    private static ByteBuffer bytes(String hex) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(hex));
    }
}
