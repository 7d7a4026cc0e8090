package io.sunder.extension.application;

import io.sunder.extension.application.fault.CrashFault;
import io.sunder.extension.application.fault.InstanceInjection;
import io.sunder.extension.application.fault.InstanceTemplates;
import io.sunder.extension.application.run.ApplicationPart;
import io.sunder.extension.application.scenario.ApplicationParser;
import io.sunder.extension.application.scenario.ApplicationPrivileges;
import io.sunder.extension.application.scenario.ApplicationSecrets;
import io.sunder.extension.application.scenario.ApplicationSyntax;
import io.sunder.extension.application.scenario.ApplicationWriter;
import io.sunder.extension.application.workload.ApplicationSpec;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.FaultProvider;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.Privilege;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.node.InstanceFaults;
import io.sunder.harness.fault.random.NemesisKind;
import io.sunder.harness.fault.random.NemesisProvider;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.harness.run.phase.RunPart;
import io.sunder.harness.run.phase.RunPartProvider;
import io.sunder.harness.scenario.WorkloadProvider;
import io.sunder.workloads.workload.ApplicationWorkload;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.util.List;
import java.util.Map;

/** The workload {@code application} and its faults. The jar also adds {@code sunder crash-points}. */
public final class ApplicationsExtension
        implements WorkloadProvider, FaultProvider, NemesisProvider, RunPartProvider, InstanceFaults {
    private final Workload workload = new ApplicationWorkload();

    @Override
    public String name() {
        return "applications";
    }

    @Override
    public Workload workload() {
        return workload;
    }

    @Override
    public MappingSyntax syntax(MappingSyntax settings) {
        return settings.and(ApplicationSyntax.KEYS).exactlyOne("writes", "results", "outputs");
    }

    @Override
    public WorkloadSettings read(WorkloadSettings settings, Entries entries) {
        return settings.withApplication(ApplicationParser.parse(entries));
    }

    @Override
    public Map<String, Object> write(WorkloadSettings settings) {
        return ApplicationSpec.of(settings).map(ApplicationWriter::entries).orElse(Map.of());
    }

    @Override
    public List<String> topicsOf(YamlValue value) {
        return ApplicationParser.topicsOf(value);
    }

    @Override
    public List<Privilege> privileges(WorkloadSettings settings) {
        return ApplicationSpec.of(settings).map(ApplicationPrivileges::of).orElse(List.of());
    }

    @Override
    public WorkloadSettings masked(WorkloadSettings settings) {
        return ApplicationSpec.of(settings)
                .map(ApplicationSecrets::masked)
                .map(settings::withApplication)
                .orElse(settings);
    }

    @Override
    public List<String> missingSecrets(WorkloadSettings settings) {
        return ApplicationSpec.of(settings).map(ApplicationSecrets::missing).orElse(List.of());
    }

    @Override
    public Injection injection(FaultContext context, Selector instances, Action action) {
        return new InstanceInjection(context, instances, action);
    }

    @Override
    public List<FaultKind> faults() {
        return List.of(CrashFault.KIND);
    }

    @Override
    public List<NemesisKind> nemeses() {
        return List.of(InstanceTemplates.KIND);
    }

    @Override
    public List<RunPart> newParts() {
        return List.of(new ApplicationPart());
    }
}
