package dev.grapevine.discovery;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.SigningIdentity;
import dev.grapevine.proto.Capability;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.Timestamp;
import dev.grapevine.proto.time.Scheduler;
import org.hyperledger.fabric.protos.gossip.AliveMessage;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.Member;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The statements that we make about ourselves. The incarnation is the wall clock at start, in nanoseconds, but always beyond the last one we
 * used: a clock set back, or a copy of our past that others hold, must not silence us.
 */
final class OwnAlive {
    /** Most metadata we may announce, in bytes: it travels in every heartbeat, with our identity beside it at first. */
    private static final int MAX_METADATA_BYTES = 32 * 1024;

    private static final long LAST_INCARNATION = -1L;

    private final Logger log = LoggerFactory.getLogger(OwnAlive.class);
    private final DiscoveryConfig config;
    private final Scheduler scheduler;
    private final SigningIdentity self;
    private final IncarnationStore incarnations;

    /** Monotonic time since when somebody else is known to be alive; null before. */
    private @Nullable Long companySince;

    /** Of the last message made. */
    private Timestamp time;
    /** Of the last one that said anything new. */
    private Timestamp newsTime;

    private ByteString metadata = ByteString.EMPTY;
    private @Nullable SignedGossipMessage lastNews;
    private long lastNewsMade;
    private @Nullable SignedGossipMessage latest;
    private long latestMade;
    private boolean news;

    OwnAlive(DiscoveryConfig config, Scheduler scheduler, SigningIdentity self, IncarnationStore incarnations) {
        this.config = config;
        this.scheduler = scheduler;
        this.self = self;
        this.incarnations = incarnations;
        this.time = new Timestamp(incarnations.next(scheduler.wallNanos()), 0);
        this.newsTime = time;
    }

    PkiId pkiId() {
        return self.pkiId();
    }

    NetworkMember member() {
        return new NetworkMember(
                self.pkiId(), config.externalEndpoint(), config.endpoint(), metadata, config.revision());
    }

    /** A new alive message that everybody takes for news, with its secret; uses up a sequence number and two signatures. */
    SignedGossipMessage next() {
        newsTime = new Timestamp(time.incarnation(), time.sequence() + 1);
        lastNews = make();
        lastNewsMade = latestMade;
        return lastNews;
    }

    /** The same, but peers that judge us by probes need not look at it. */
    SignedGossipMessage heartbeat() {
        return config.probes() && lastNews != null ? make() : next();
    }

    private SignedGossipMessage make() {
        time = new Timestamp(time.incarnation(), time.sequence() + 1);
        GossipMessage message = GossipMessage.newBuilder()
                .setTag(GossipMessage.Tag.EMPTY)
                .setAliveMsg(content())
                .build();
        SignedGossipMessage signed = SignedGossipMessage.signed(message, self).withSecret(config.endpoint(), self);
        latest = signed;
        latestMade = scheduler.nanoTime();
        return signed;
    }

    private AliveMessage content() {
        AliveMessage.Builder alive = AliveMessage.newBuilder()
                .setMembership(Member.newBuilder()
                        .setEndpoint(config.externalEndpoint())
                        .setMetadata(metadata)
                        .setPkiId(self.pkiId().bytes()))
                .setTimestamp(time.toWire());
        if (isIntroducing()) {
            alive.setIdentity(self.serialized());
        }
        long news = newsTime.equals(time) ? 0 : newsTime.sequence();
        return (config.extensions() ? Capability.mark(alive, config.revision(), news) : alive).build();
    }

    /**
     * Whether those who hear us may lack our identity. Fabric counts from the start; but who gets into an overloaded network
     * late would be nobody's acquaintance, and its identity comes by one pull after another.
     */
    private boolean isIntroducing() {
        return companySince == null
                || scheduler.nanoTime() - companySince
                        < config.publishCertPeriod().toNanos();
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
    SignedGossipMessage latest() {
        SignedGossipMessage made = lastNews;
        return made == null ? next() : made;
    }

    /** The same, or a new one if it is older than a heartbeat. */
    SignedGossipMessage recent() {
        SignedGossipMessage made = lastNews;
        return made != null && isRecent(lastNewsMade) ? made : next();
    }

    /** The same, with its parts. */
    Alive latestRead() {
        return Alive.read(latest()).value();
    }

    /** The last heartbeat, or a new one if it is older than they are apart. */
    SignedGossipMessage current() {
        SignedGossipMessage made = latest;
        return made != null && isRecent(latestMade) ? made : heartbeat();
    }

    private boolean isRecent(long made) {
        return scheduler.nanoTime() - made < config.aliveTimeInterval().toNanos();
    }

    private void changed() {
        latest = null;
        lastNews = null;
        news = true;
    }

    /** @throws IllegalArgumentException if it is too much to travel with every heartbeat */
    void describe(ByteString newMetadata) {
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

    /**
     * Goes beyond a message that bears our signature but not our time: of a life whose incarnation was lost. Without this,
     * others would take everything we say for old.
     */
    void outlive(Alive echo) {
        if (!isOutdatedBy(echo)) {
            return;
        }
        if (!echo.endpoint().equals(config.externalEndpoint())) {
            log.error(
                    "Another peer is using this peer's certificate: endpoint='{}'. Give every peer its own"
                            + " certificate",
                    echo.endpoint());
        }
        long theirs = echo.sent().incarnation();
        time = new Timestamp(
                IncarnationStore.beyond(theirs, time.incarnation()),
                theirs == LAST_INCARNATION ? echo.sent().sequence() : 0);
        newsTime = time;
        incarnations.save(time.incarnation());
        changed();
        log.warn(
                "Another peer has seen a newer incarnation of this peer: seen={}; continuing as {}", echo.sent(), time);
    }
}
