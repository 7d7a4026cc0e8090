/** Draws random faults from templates, for a random nemesis and for hunts. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.fault.random;
