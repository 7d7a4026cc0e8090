/**
 * Describes the cause of each violation by facts that follow from a run's history and replica dumps. The facts never
 * change a verdict. The entry point is {@link io.sunder.harness.signature.Signatures}.
 */
@NullMarked
package io.sunder.harness.signature;

import org.jspecify.annotations.NullMarked;
