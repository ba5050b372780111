/** The faults that are injected while the workload runs. */
@NullMarked
package dev.grapevine.bank.faults;

import org.jspecify.annotations.NullMarked;
