package dev.grapevine.laboratory.bench.rig;

import java.util.Locale;
import java.util.Map;

/** Which peer is measured, and how its blocks reach it. */
public enum Mode {
    GO_GOSSIP(true, true),
    GO_DIRECT(true, false),
    GRAPEVINE_GOSSIP(false, true),
    GRAPEVINE_DIRECT(false, false);

    private final boolean go;
    private final boolean gossip;

    Mode(boolean go, boolean gossip) {
        this.go = go;
        this.gossip = gossip;
    }

    public boolean isGo() {
        return go;
    }

    /** Says whether an elected leader pulls the blocks for all. Otherwise every peer pulls them from the orderer. */
    public boolean isGossip() {
        return gossip;
    }

    public String readinessRoute() {
        return go ? "/healthz" : "/readyz";
    }

    /** Returns the configuration that selects this mode, which is the same for both kinds of peer. */
    public Map<String, String> variables() {
        return Map.of(
                "CORE_PEER_GOSSIP_USELEADERELECTION", String.valueOf(gossip),
                "CORE_PEER_GOSSIP_ORGLEADER", String.valueOf(!gossip),
                "CORE_PEER_GOSSIP_STATE_ENABLED", String.valueOf(gossip),
                "CORE_PEER_DELIVERYCLIENT_BLOCKGOSSIPENABLED", String.valueOf(gossip));
    }

    /** Returns the name on the command line and in the report. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
