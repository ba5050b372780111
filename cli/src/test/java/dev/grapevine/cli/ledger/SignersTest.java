package dev.grapevine.cli.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.script.Invocation;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.ledger.HandmadeChannel;
import java.nio.ByteBuffer;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;
import org.junit.jupiter.api.Test;

/** Validation accepts each of these identities as the client's, so the client must be named. */
class SignersTest {
    private static final ByteString CLIENT = certificate(HandmadeChannel.CLIENT.serialized());
    private static final ByteString ADMIN = certificate(HandmadeChannel.ADMIN1.serialized());

    private static ByteString certificate(ByteString identity) {
        return Pem.first(Invocation.parse(identity, SerializedIdentity.parser()).getIdBytes())
                .orElseThrow()
                .content();
    }

    private static String name(ByteString pem) {
        return new Signers()
                .of(SerializedIdentity.newBuilder()
                        .setMspid("Org1MSP")
                        .setIdBytes(pem)
                        .build()
                        .toByteString())
                .text();
    }

    @Test
    void aClientCannotAppearAsTheOwnerOfASecondCertificate() {
        assertThat(name(Pem.encode("OTHER", CLIENT).concat(Pem.encode("CERTIFICATE", ADMIN))))
                .startsWith("Org1MSP CN=User1@");
    }

    @Test
    void anUnreadableSecondCertificateDoesNotHideTheClient() {
        assertThat(name(Pem.encode("CERTIFICATE", CLIENT).concat(Pem.encode("CERTIFICATE", ADMIN.substring(9)))))
                .startsWith("Org1MSP CN=User1@");
    }

    /** Go ignores elements after a certificate's signature, whereas Java's parser refuses them. */
    @Test
    void paddingDoesNotHideTheClient() {
        ByteBuffer padded =
                ByteBuffer.wrap(CLIENT.concat(ByteString.fromHex("0500")).toByteArray());
        padded.putShort(2, (short) (padded.getShort(2) + 2));

        assertThat(name(Pem.encode("CERTIFICATE", ByteString.copyFrom(padded)))).startsWith("Org1MSP CN=User1@");
    }
}
