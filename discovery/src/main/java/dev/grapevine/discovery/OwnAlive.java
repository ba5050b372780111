package dev.grapevine.discovery;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.ExtensionKeys;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.time.Pending;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.discovery.store.IncarnationStore;
import dev.grapevine.proto.Capability;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.SigningQueue;
import dev.grapevine.proto.Timestamp;
import java.util.Optional;
import org.hyperledger.fabric.protos.gossip.AliveMessage;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.Member;
import org.jspecify.annotations.Nullable;

/**
 * The statements that we make about ourselves. The incarnation is the wall clock at start, in nanoseconds, but always beyond the last one we
 * used: a clock set back, or a copy of our past that others hold, must not silence us.
 *
 * <p>A remote key takes time to sign. Messages then become available in the order of their sequence numbers, and one that fails is made anew.
 */
final class OwnAlive {
    /** Most metadata we may announce, in bytes: it travels in every heartbeat, with our identity beside it at first. */
    private static final int MAX_METADATA_BYTES = 32 * 1024;

    private static final long LAST_INCARNATION = -1L;

    private final DiscoveryConfig config;
    private final Scheduler scheduler;
    private final SigningIdentity self;
    private final IncarnationStore incarnations;
    private final SigningQueue signing;

    /** Monotonic time since when somebody else is known to be alive; null before. */
    private @Nullable Long companySince;

    /** Of the last message made. */
    private Timestamp time;
    /** Of the last one that said anything new. */
    private Timestamp newsTime;

    private ByteString metadata;
    private @Nullable Pending<SignedGossipMessage> lastNews;
    private long lastNewsMade;
    private @Nullable Pending<SignedGossipMessage> latest;
    private long latestMade;
    private boolean news;

    /** The secret never changes, so it is signed once. */
    private @Nullable Pending<ByteString> secretSignature;

    private @Nullable SignedGossipMessage signedNews;
    private @Nullable SignedGossipMessage signedLatest;

    OwnAlive(DiscoveryConfig config, Scheduler scheduler, SigningIdentity self, IncarnationStore incarnations) {
        this.config = config;
        this.scheduler = scheduler;
        this.self = self;
        this.incarnations = incarnations;
        this.signing = new SigningQueue(scheduler, self);
        this.time = new Timestamp(incarnations.next(scheduler.wallNanos()), 0);
        this.newsTime = time;
        this.metadata = ZoneLabel.addTo(ByteString.EMPTY, config.get(MembershipKeys.ZONE));
    }

    PkiId pkiId() {
        return self.pkiId();
    }

    NetworkMember member() {
        return new NetworkMember(
                self.pkiId(),
                config.get(MembershipKeys.EXTERNAL_ENDPOINT),
                config.get(MembershipKeys.ENDPOINT),
                metadata,
                config.revision());
    }

    /** Has a remote key sign the first message, so that there is one before anybody asks. */
    void start() {
        if (self.remoteKey().isPresent()) {
            latest();
        }
    }

    void stop() {
        signing.clear();
    }

    /** An alive message that everybody takes for news, with its secret; uses up a sequence number and a signature. */
    Pending<SignedGossipMessage> next() {
        if (lastNews != null && lastNews == latest && !lastNews.isSettled()) {
            // Nobody has seen the message that is being signed.
            return lastNews;
        }
        newsTime = new Timestamp(time.incarnation(), time.sequence() + 1);
        Pending<SignedGossipMessage> made = make();
        lastNews = made;
        lastNewsMade = latestMade;
        // Suspicions of older messages count as refuted from now on, so a failure must lead to another announcement.
        made.then(message -> signedNews = message, failure -> news = true);
        return made;
    }

    /** The same, but peers that judge us by probes need not look at it. */
    Pending<SignedGossipMessage> heartbeat() {
        return config.probes() && lastNews != null && !lastNews.hasFailed() ? make() : next();
    }

    private Pending<SignedGossipMessage> make() {
        time = new Timestamp(time.incarnation(), time.sequence() + 1);
        GossipMessage message = GossipMessage.newBuilder()
                .setTag(GossipMessage.Tag.EMPTY)
                .setAliveMsg(content())
                .build();
        ByteString secret = SignedGossipMessage.secret(config.get(MembershipKeys.ENDPOINT));
        if (secretSignature == null || secretSignature.hasFailed()) {
            secretSignature = signing.sign(secret);
        }
        Pending<ByteString> ofSecret = secretSignature;
        Pending<SignedGossipMessage> made = signing.sign(message)
                .flatMap(signed -> ofSecret.map(signature -> signed.withSecret(secret, signature)));
        latest = made;
        latestMade = scheduler.nanoTime();
        made.then(signed -> signedLatest = signed);
        return made;
    }

    private AliveMessage content() {
        AliveMessage.Builder alive = AliveMessage.newBuilder()
                .setMembership(Member.newBuilder()
                        .setEndpoint(config.get(MembershipKeys.EXTERNAL_ENDPOINT))
                        .setMetadata(metadata)
                        .setPkiId(self.pkiId().bytes()))
                .setTimestamp(time.toWire());
        if (isIntroducing()) {
            alive.setIdentity(self.serialized());
        }
        long news = newsTime.equals(time) ? 0 : newsTime.sequence();
        return (config.get(ExtensionKeys.EXTENSIONS) ? Capability.mark(alive, config.revision(), news) : alive).build();
    }

    /**
     * Whether those who hear us may lack our identity. Fabric counts from the start; but who gets into an overloaded network
     * late would be nobody's acquaintance, and its identity comes by one pull after another.
     */
    boolean isIntroducing() {
        return companySince == null
                || scheduler.nanoTime() - companySince
                        < config.get(MembershipKeys.PUBLISH_CERT_PERIOD).toNanos();
    }

    /** Somebody is alive besides us. */
    void hasCompany() {
        if (companySince == null) {
            companySince = scheduler.nanoTime();
        }
    }

    /** Of the last message that said anything new. */
    Timestamp time() {
        return newsTime;
    }

    /** Whether we have anything new to say of ourselves since the last call. */
    boolean takeNews() {
        boolean was = news;
        news = false;
        return was;
    }

    /** The last that said anything new, while it is true. */
    Pending<SignedGossipMessage> latest() {
        return lastNews == null || lastNews.hasFailed() ? next() : lastNews;
    }

    /** The same, or a new one if it is older than a heartbeat. */
    Pending<SignedGossipMessage> recent() {
        return isRecent(lastNewsMade) ? latest() : next();
    }

    /** Returns {@link #latest} if it is signed, and otherwise its predecessor, if there is one. */
    Optional<SignedGossipMessage> latestSigned() {
        latest();
        return Optional.ofNullable(signedNews);
    }

    /** The same, with its parts. */
    Optional<Alive> latestRead() {
        return latestSigned().map(message -> Alive.read(message).value());
    }

    /** The last heartbeat, or a new one if it is older than they are apart. */
    Pending<SignedGossipMessage> current() {
        return latest != null && !latest.hasFailed() && isRecent(latestMade) ? latest : heartbeat();
    }

    /** Returns {@link #current} if it is signed, and otherwise its predecessor, if there is one. */
    Optional<SignedGossipMessage> currentSigned() {
        current();
        return Optional.ofNullable(signedLatest);
    }

    private boolean isRecent(long made) {
        return scheduler.nanoTime() - made
                < config.get(MembershipKeys.ALIVE_TIME_INTERVAL).toNanos();
    }

    private void changed() {
        latest = null;
        lastNews = null;
        news = true;
    }

    /** @throws IllegalArgumentException if it is too much to travel with every heartbeat */
    void describe(ByteString given) {
        ByteString newMetadata = ZoneLabel.addTo(given, config.get(MembershipKeys.ZONE));
        if (newMetadata.size() > MAX_METADATA_BYTES) {
            throw new IllegalArgumentException(newMetadata.size() + " bytes of metadata exceed the limit of "
                    + MAX_METADATA_BYTES + " for an alive message");
        }
        metadata = newMetadata;
        changed();
    }

    /** Whether somebody holds a message of ours that we have not made in this life. */
    boolean isOutdatedBy(Alive echo) {
        return echo.sent().isNewerThan(time);
    }

    /** Moves to the incarnation after that of a message with our signature. Otherwise, other peers would take all our messages for old. */
    void outlive(Timestamp echo) {
        long theirs = echo.incarnation();
        time = new Timestamp(
                IncarnationStore.beyond(theirs, time.incarnation()), theirs == LAST_INCARNATION ? echo.sequence() : 0);
        newsTime = time;
        if (Long.compareUnsigned(time.incarnation(), incarnations.last()) > 0) {
            incarnations.save(time.incarnation());
        }
        changed();
    }
}
