/**
 * The ports of time and work. Protocol modules take clocks, timers and randomness from {@link
 * dev.grapevine.base.time.Scheduler} and send slow work through {@link dev.grapevine.base.time.Workers}; nothing else
 * knows a clock or a thread. {@link dev.grapevine.base.time.EventLoop} is the real one; in a simulation time
 * is virtual: same seed, same run.
 */
@NullMarked
package dev.grapevine.base.time;

import org.jspecify.annotations.NullMarked;
