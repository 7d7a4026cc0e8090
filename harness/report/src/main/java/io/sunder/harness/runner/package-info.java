/**
 * The entry to a run. {@link io.sunder.harness.runner.ScenarioRunner} executes a scenario, and then diagnoses and
 * reports its verdict. {@code docs/contributing/architecture.md} follows a run through the packages.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.runner;
