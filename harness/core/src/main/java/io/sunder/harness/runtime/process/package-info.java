/** Runs nodes and other programs as local processes. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.runtime.process;
