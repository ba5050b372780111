/** Scenarios: small YAML files, read strictly, and the records they become. */
@NullMarked
package dev.grapevine.simulation.scenario;

import org.jspecify.annotations.NullMarked;
