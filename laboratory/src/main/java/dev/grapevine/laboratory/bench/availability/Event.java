package dev.grapevine.laboratory.bench.availability;

import dev.grapevine.laboratory.bench.rig.AsyncGateway;
import dev.grapevine.laboratory.bench.rig.Await;
import dev.grapevine.laboratory.bench.rig.Linux;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/** The events in the order in which they run. The upgrade is first because the network starts with the old release, and the proxy is last on that network because it stays. */
enum Event {
    ROLLING_UPGRADE,
    NO_FAULT,
    DEAD_CONNECTIONS,
    LOST_ORDERER,
    LEADER_WITHOUT_ORDERER,
    ORDERER_OUTAGE,
    PARTITION,
    ONE_WAY_PARTITION,
    PACKET_LOSS,
    FROZEN_PEER,
    KILLED_PEER,
    SLOW_LINK,
    ROLLING_RESTART,
    MOVED_PEERS,
    WRONG_CLOCK,
    PROXY_RESTART,
    STATIC_LEADERS,
    MIXED_ORGANISATION,
    SIBLING_RESTART;

    boolean needsOwnNetwork() {
        return this == STATIC_LEADERS || this == MIXED_ORGANISATION || this == SIBLING_RESTART;
    }

    /** The applications in fabric-samples allow 15 s. A call that must wait for a restart needs more. */
    Duration endorseDeadline() {
        return this == SIBLING_RESTART ? Duration.ofSeconds(30) : AsyncGateway.ENDORSE;
    }

    /** Returns why this event cannot be measured with some programs, or nothing if it can. */
    Optional<String> obstacle(Programs programs) {
        boolean go = programs.mode().isGo();
        if (this == ROLLING_UPGRADE && programs.oldPeer() == null) {
            return Optional.of(
                    "no earlier release was named with " + (go ? "--old-peer-binary" : "--old-grapevine-binary"));
        }
        if (this == WRONG_CLOCK && go) {
            return Optional.of("faketime cannot change the clock of a Go program");
        }
        if (this == WRONG_CLOCK && !Linux.succeeds(PeerFaults.FIND_FAKETIME)) {
            return Optional.of("faketime is not installed");
        }
        if (this == STATIC_LEADERS && !programs.mode().isGossip()) {
            return Optional.of("it is the same as leader-without-orderer in this mode");
        }
        if (this == MIXED_ORGANISATION && !programs.mode().isGossip()) {
            return Optional.of("a follower needs a mode with gossip");
        }
        if (this == MIXED_ORGANISATION && programs.goPeer() == null) {
            return Optional.of("no Go peer was named with --peer-binary");
        }
        return Optional.empty();
    }

    /** Returns the action that causes the fault, checks its effect and ends it. */
    Runnable fault(Fleet fleet, Trial trial) {
        PeerFaults peers = new PeerFaults(fleet, trial);
        LinkFaults links = new LinkFaults(fleet, trial);
        return switch (this) {
            case ROLLING_UPGRADE, ROLLING_RESTART -> peers::restartInTurn;
            case SIBLING_RESTART -> peers::restartSiblings;
            case NO_FAULT -> () -> Await.elapse(Duration.ofSeconds(10));
            case DEAD_CONNECTIONS -> links::dropOrdererConnections;
            case LOST_ORDERER -> links::loseOrderer;
            case LEADER_WITHOUT_ORDERER, STATIC_LEADERS -> links::cutLeaderFromOrderers;
            case ORDERER_OUTAGE, MIXED_ORGANISATION -> new OrdererOutage(fleet, trial)::run;
            case PARTITION -> links::partition;
            case ONE_WAY_PARTITION -> links::partitionOneWay;
            case PACKET_LOSS -> links::losePackets;
            case FROZEN_PEER -> peers::freeze;
            case KILLED_PEER -> peers::kill;
            case SLOW_LINK -> new SlowLink(fleet, trial)::catchUp;
            case MOVED_PEERS -> peers::move;
            case WRONG_CLOCK -> peers::runWithWrongClock;
            case PROXY_RESTART -> links::restartProxy;
        };
    }

    /** Returns the name on the command line and in the report. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
