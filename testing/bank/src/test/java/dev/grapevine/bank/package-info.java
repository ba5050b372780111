/** The bank test: a workload and injected faults against whole peers, in the manner of Jepsen. */
@NullMarked
package dev.grapevine.bank;

import org.jspecify.annotations.NullMarked;
