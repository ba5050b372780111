package dev.grapevine.services;

import static dev.grapevine.ledger.HandmadeChannel.CLIENT;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Quota;
import dev.grapevine.ledger.HandmadeChannel;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.junit.jupiter.api.Test;

class GrantsTest {
    private static final String WRITERS = "/Channel/Application/Writers";

    private final HandmadeChannel channel = new HandmadeChannel();
    private final Grants grants = new Grants();

    @Test
    void aGrantIsOfOneIdentityAndOnePolicy() {
        assertThat(grants.refusal(channel.config(), WRITERS, CLIENT.serialized()))
                .isEmpty();

        assertThat(grants.refusal(channel.config(), WRITERS, CLIENT.serialized()))
                .isEmpty();
        assertThat(grants.refusal(channel.config(), WRITERS, ByteString.copyFromUtf8("a stranger")))
                .isPresent();
        assertThat(grants.refusal(channel.config(), "/Channel/Application/Admins", CLIENT.serialized()))
                .isPresent();
    }

    @Test
    void aGrantEndsWithItsConfiguration() {
        assertThat(grants.refusal(channel.config(), WRITERS, CLIENT.serialized()))
                .isEmpty();

        channel.commit(channel.configuration(GrantsTest::onlyAdministratorsWrite));

        assertThat(grants.refusal(channel.config(), WRITERS, CLIENT.serialized()))
                .isPresent();
    }

    @Test
    void aGrantCountsTowardsTheCachesOfAllChannels() {
        // The first grant caches the identity too.
        assertThat(new Grants().refusal(channel.config(), WRITERS, CLIENT.serialized()))
                .isEmpty();
        Quota caches = Account.CACHES.quota();
        long used = caches.used();
        long evicted = caches.refusals();

        assertThat(grants.refusal(channel.config(), WRITERS, CLIENT.serialized()))
                .isEmpty();

        assertThat(caches.used() > used || caches.refusals() > evicted).isTrue();
    }

    private static ConfigGroup onlyAdministratorsWrite(ConfigGroup root) {
        ConfigGroup application = root.getGroupsOrThrow("Application");
        return root.toBuilder()
                .putGroups(
                        "Application",
                        application.toBuilder()
                                .putPolicies("Writers", application.getPoliciesOrThrow("Admins"))
                                .build())
                .build();
    }
}
