package dev.grapevine.state;

import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.settings.StateTransferKeys;
import dev.grapevine.base.time.PeriodicTasks;
import dev.grapevine.base.time.Scheduler;

/**
 * The periodic safety net (fabric-protocol.md 10.4): compares our height with what peers announce every {@code checkInterval} and asks
 * for what is missing, when {@code peer.gossip.state.enabled}; {@link GapRepair} usually was there before. Every round also resumes the commit
 * of blocks that are already here.
 */
final class AntiEntropy {
    private final PeriodicTasks periodic;
    private final SettingValues config;
    private final Runnable goOn;
    private final Runnable ask;

    /**
     * Does nothing before {@link #start}.
     *
     * @param goOn moves the chain on as far as the blocks that are here allow
     * @param ask asks for those that are missing
     */
    AntiEntropy(Scheduler scheduler, SettingValues config, Runnable goOn, Runnable ask) {
        this.periodic = new PeriodicTasks(scheduler);
        this.config = config;
        this.goOn = goOn;
        this.ask = ask;
    }

    void start() {
        periodic.every(config.get(StateTransferKeys.CHECK_INTERVAL), goOn);
        if (config.get(StateTransferKeys.ENABLED)) {
            periodic.every(config.get(StateTransferKeys.CHECK_INTERVAL), ask);
        }
    }

    void stop() {
        periodic.stop();
    }
}
