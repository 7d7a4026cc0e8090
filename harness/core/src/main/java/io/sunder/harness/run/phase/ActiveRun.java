package io.sunder.harness.run.phase;

import io.sunder.harness.fault.nemesis.FaultScheduler;
import io.sunder.harness.run.admin.ClusterAdmin;
import io.sunder.harness.run.admin.RunTopics;
import io.sunder.harness.run.observe.ControllerObserver;
import io.sunder.harness.run.observe.Observer;
import io.sunder.harness.run.observe.RunJournal;
import io.sunder.harness.run.plan.RunContext;
import io.sunder.workloads.client.CurrentPartitions;
import io.sunder.workloads.workload.RunningWorkload;

/**
 * A run whose history is open, as its {@link RunPart}s see it.
 *
 * @param topics creates and describes topics
 * @param partitions the partitions that exist now, with their names in the history
 * @param time the clock of the fault schedule
 */
public record ActiveRun(
        RunContext context,
        TestBed bed,
        ClusterAdmin admin,
        RunTopics topics,
        CurrentPartitions partitions,
        Observer observer,
        ControllerObserver controllers,
        RunJournal journal,
        RunningWorkload workload,
        FaultScheduler nemesis,
        ScheduleClock time) {}
