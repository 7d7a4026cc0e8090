/**
 * Workloads define what clients do while faults are injected. A {@code Workload} declares the clients and settings,
 * {@code WorkloadSettings} holds the values for one run, and {@code RunningWorkload} runs the clients. This package
 * chooses the next operation; the package {@code client} performs and records it. Verdicts come only from the history.
 */
@org.jspecify.annotations.NullMarked
package io.sunder.workloads.workload;
