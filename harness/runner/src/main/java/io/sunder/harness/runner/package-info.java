/**
 * One run. {@link io.sunder.harness.runner.ScenarioRunner} records a scenario, and then checks, diagnoses and decides
 * it. {@code docs/contributing/architecture.md} follows a run through the packages.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.harness.runner;
