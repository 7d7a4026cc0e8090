package io.sunder.harness.scenario;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.extension.Extension;
import io.sunder.harness.fault.Privilege;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.util.List;
import java.util.Map;

/** An extension that adds a workload, which has keys of its own in a scenario besides its {@code Setting}s. */
public interface WorkloadProvider extends Extension {
    Workload workload();

    /** Returns the syntax of the workload, given that of its name and its settings. */
    MappingSyntax syntax(MappingSyntax settings);

    /** Returns the settings with the values of the workload's own keys. Throws {@link ScenarioException} if invalid. */
    WorkloadSettings read(WorkloadSettings settings, Entries entries);

    /** Returns the workload's own keys, in the form that {@link #read} accepts. */
    Map<String, Object> write(WorkloadSettings settings);

    /** Returns what the workload's own keys do outside the run; nothing for the settings of another workload. */
    List<Privilege> privileges(WorkloadSettings settings);

    /** Returns a copy with the secrets in the workload's own keys masked, or the settings of another workload. */
    WorkloadSettings masked(WorkloadSettings settings);

    /** Returns a phrase for each masked secret in those keys, such as {@code TOKEN (in its workload's 'env')}. */
    List<String> missingSecrets(WorkloadSettings settings);

    /** Returns the topics that a {@code workload} needs. The value may be invalid, or describe another workload. */
    List<String> topicsOf(YamlValue workload);
}
