/**
 * Everything that reads bytes from outside, each as a target that is given arbitrary ones. The ordinary tests give them their seeds;
 * {@code testing/fuzzing/run} has a fuzzer make others of these. {@code testing/README.md} tells how.
 *
 * <p>The targets for files and for the development CA add valid checksums or tokens to each input, so that it gets past those checks.
 */
@NullMarked
package dev.grapevine.fuzzing;

import org.jspecify.annotations.NullMarked;
