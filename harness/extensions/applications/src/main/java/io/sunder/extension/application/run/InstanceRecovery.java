package io.sunder.extension.application.run;

import io.sunder.extension.application.deployment.ApplicationInstance;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Follows the instances after the last heal, until each has shown that it works again. */
final class InstanceRecovery {
    /** The number of failures after the last heal with which an instance keeps exiting. */
    static final int MAX_FAILURES = 10;

    /** The longest wait for an instance that may have become a standby, or may fail again. */
    private static final Duration MAX_OBSERVATION = Duration.ofSeconds(30);

    private final RunningApplication running;
    private final Map<ApplicationInstance, Integer> earlierFailures = new HashMap<>();

    /** The last start of each instance after which it was ready. */
    private final Map<ApplicationInstance, Integer> readyStart = new HashMap<>();

    InstanceRecovery(RunningApplication running) {
        this.running = running;
        for (ApplicationInstance instance : running.deployment().all()) {
            earlierFailures.put(instance, instance.failures());
            readyStart.put(instance, 1);
        }
    }

    /** Describes an instance that keeps exiting, if there is one. */
    Optional<String> keepsExiting() {
        return running.deployment().all().stream()
                .filter(instance ->
                        instance.failures() - Objects.requireNonNull(earlierFailures.get(instance)) >= MAX_FAILURES)
                .findFirst()
                .map(instance -> instance.lastFailure().orElseThrow().describe() + " (" + MAX_FAILURES
                        + " exits after the last heal)");
    }

    /** Returns why an instance does not count as recovered yet, or empty if all do. */
    Optional<String> obstacle() throws InterruptedException {
        for (ApplicationInstance instance : running.deployment().all()) {
            Optional<String> obstacle = obstacle(instance);
            if (obstacle.isPresent()) {
                return obstacle;
            }
        }
        return Optional.empty();
    }

    private Optional<String> obstacle(ApplicationInstance instance) throws InterruptedException {
        int start = instance.starts();
        if (instance.hasFailed()) {
            return Optional.of(instance.describe() + " has exited");
        }
        if (start == Objects.requireNonNull(readyStart.get(instance)) || !instance.isAlive()) {
            return Optional.empty();
        }
        boolean young = instance.age().compareTo(MAX_OBSERVATION) < 0;
        if (young && instance.age().compareTo(instance.lifeBeforeFailure().multipliedBy(2)) < 0) {
            return Optional.of(instance.describe() + " may exit again");
        }
        if (young
                && running.activity().snapshot().connected().contains(instance.name())
                && instance.connections() == 0) {
            return Optional.of(instance.describe() + " has not connected again");
        }
        Optional<String> notReady = running.notReady(instance);
        if (notReady.isEmpty()) {
            readyStart.put(instance, start);
        }
        return notReady;
    }
}
