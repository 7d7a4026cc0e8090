/**
 * Scenarios: the target, topology, topics, workload, schedule and limits of a run, compiled from one YAML document.
 * Every error in it is reported with its line and column.
 */
@NullMarked
package io.sunder.harness.scenario;

import org.jspecify.annotations.NullMarked;
