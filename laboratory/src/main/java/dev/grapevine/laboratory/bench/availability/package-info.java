/** The benchmark that counts the failed calls of gateway clients during restarts and faults. */
@NullMarked
package dev.grapevine.laboratory.bench.availability;

import org.jspecify.annotations.NullMarked;
