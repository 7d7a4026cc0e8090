/** The settings of a run, and what follows from them before anything is started. */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.run.plan;
