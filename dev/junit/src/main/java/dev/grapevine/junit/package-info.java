/** A JUnit Jupiter extension that gives tests a Fabric network. */
@NullMarked
package dev.grapevine.junit;

import org.jspecify.annotations.NullMarked;
