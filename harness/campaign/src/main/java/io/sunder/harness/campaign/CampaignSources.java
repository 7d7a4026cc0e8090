package io.sunder.harness.campaign;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.InternalNames;
import io.sunder.harness.campaign.Campaign.RunConfigurer;
import io.sunder.harness.campaign.parallel.RunLoad;
import io.sunder.harness.campaign.runs.JobIdentity;
import io.sunder.harness.campaign.runs.PlannedRun;
import io.sunder.harness.campaign.runs.RunKey;
import io.sunder.harness.campaign.runs.TestedBuild;
import io.sunder.harness.campaign.summary.CampaignPlan;
import io.sunder.harness.campaign.triage.ReferenceBuild;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.run.Validation;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.runtime.Machine;
import io.sunder.harness.scenario.MatrixCell;
import io.sunder.harness.scenario.MatrixCell.Coordinates;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioDocument;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The scenarios of a campaign, found in files, directories and the library. */
final class CampaignSources {
    private final Function<String, List<MatrixCell>> reader;
    private final RunConfigurer configurer;
    private final Path store;
    private final Optional<ReferenceBuild> reference;
    private final Map<String, RunSettings> byName = new LinkedHashMap<>();
    private final Map<String, Coordinates> cells = new LinkedHashMap<>();
    private final DistinctScenarios distinct = new DistinctScenarios();
    private final List<ScenarioException> problems = new ArrayList<>();
    private final List<String> skipped = new ArrayList<>();

    /**
     * Reads and validates all scenarios.
     *
     * @throws ScenarioException if any is missing, is invalid or has a duplicate name; the message lists all of them
     */
    CampaignSources(
            List<String> sources,
            Function<String, List<MatrixCell>> reader,
            RunConfigurer configurer,
            Path store,
            Optional<ReferenceBuild> reference) {
        this.reader = reader;
        this.reference = reference;
        this.configurer = configurer;
        this.store = store;
        sources.forEach(source -> collectProblem(() -> add(source)));
        if (problems.size() == 1) {
            throw problems.get(0);
        }
        if (!problems.isEmpty()) {
            String lines = problems.stream()
                    .map(problem -> "\n  " + problem.getMessage())
                    .collect(Collectors.joining());
            throw new ScenarioException("campaign", problems.size() + " scenarios cannot be used:" + lines);
        }
    }

    List<Scenario> scenarios() {
        return byName.values().stream().map(RunSettings::scenario).toList();
    }

    /** See {@link CampaignPlan#cells}. */
    Map<String, Coordinates> cells() {
        return cells;
    }

    /** Returns lines on the files that are no scenarios, on those of {@code from}, and on what a target lacks. */
    List<String> remarks() {
        return Stream.of(
                        skipped.stream(),
                        scenarios().stream()
                                .flatMap(each -> each.takenFrom().stream())
                                .flatMap(files -> files.describe().stream())
                                .distinct(),
                        scenarios().stream()
                                .map(Scenario::target)
                                .distinct()
                                .flatMap(target -> InternalNames.missingIn(target).stream()))
                .flatMap(lines -> lines)
                .toList();
    }

    Set<String> names() {
        return byName.keySet();
    }

    /** Returns the identity of each scenario's runs by its name. */
    Map<String, JobIdentity> identities() {
        Map<String, JobIdentity> identities = new LinkedHashMap<>();
        byName.forEach((name, settings) -> {
            JobIdentity own = JobIdentity.of(settings);
            identities.put(name, reference.map(other -> other.addTo(own)).orElse(own));
        });
        return identities;
    }

    /** Returns the programs of a scenario that can change without a change of its {@link JobIdentity}. */
    List<String> unidentifiedPrograms(String scenario) {
        RunSettings settings = Objects.requireNonNull(byName.get(scenario));
        List<String> programs =
                new ArrayList<>(TestedBuild.of(settings.scenario()).unidentified());
        boolean isRelease = settings.scenario().target() instanceof ApacheKafka.Release
                && settings.images().kafka().isEmpty();
        if (settings.runtime().mayUseImages() && !isRelease) {
            programs.add("the nodes' image");
        }
        return programs;
    }

    /** Returns the runtimes that have to start nodes. */
    Stream<ClusterRuntime> runtimes() {
        return byName.values().stream()
                .filter(settings -> settings.scenario().startsNodes())
                .map(RunSettings::runtime)
                .distinct();
    }

    /** Returns the fraction of its machine that a run needs, by the name of its scenario. */
    Map<String, Double> shares() {
        Map<ClusterRuntime, Machine> machines = new HashMap<>();
        Map<String, Double> shares = new HashMap<>();
        Map<ClusterRuntime, OptionalInt> parallelism = new HashMap<>();
        byName.forEach((name, settings) -> {
            OptionalInt fixed = settings.scenario().startsNodes()
                    ? parallelism.computeIfAbsent(settings.runtime(), ClusterRuntime::parallelism)
                    : OptionalInt.of(1);
            // A comparison with a reference adds runs of its own, and compares their outages.
            if (fixed.isPresent() || reference.isPresent()) {
                shares.put(name, 1.0 / fixed.orElse(1));
            } else {
                Machine machine = machines.computeIfAbsent(settings.runtime(), ClusterRuntime::machine);
                shares.put(name, RunLoad.share(settings, cells.containsKey(name), machine));
            }
        });
        return shares;
    }

    PlannedRun plan(RunKey planned) {
        RunSettings settings = Objects.requireNonNull(byName.get(planned.scenario()));
        ScenarioDocument seeded = settings.scenario().document().with("seed", planned.seed());
        return new PlannedRun(
                planned,
                settings.withScenario(seeded.withHeading("as run by a campaign of 'sunder run'")
                        .compile()));
    }

    private void collectProblem(Runnable step) {
        try {
            step.run();
        } catch (ScenarioException e) {
            problems.add(e);
        }
    }

    private void add(String source) {
        Optional<ScenarioDirectory> directory = ScenarioDirectory.of(source);
        if (directory.isEmpty()) {
            MatrixCell.forEach(reader.apply(source), this::put);
            return;
        }
        directory.get().describeSkipped().ifPresent(skipped::add);
        for (Path file : directory.get().files()) {
            collectProblem(() -> MatrixCell.forEach(reader.apply(file.toString()), this::put));
        }
    }

    private void put(MatrixCell cell) {
        RunSettings settings = configurer.settings(cell, store);
        Validation.requireExtensions(settings.scenario());
        settings.requireKnownProperties();
        reference.ifPresent(other -> other.requireOtherThan(settings));
        if (settings.runtime().runsInWorker()
                || settings.scenario().instances() > 0
                || !settings.cluster().jars().isEmpty()) {
            Validation.require(settings);
        }
        distinct.add(cell, settings.scenario());
        byName.put(settings.scenario().name(), settings);
        if (cell.isVaried()) {
            cells.put(settings.scenario().name(), cell.coordinates());
        }
    }
}
