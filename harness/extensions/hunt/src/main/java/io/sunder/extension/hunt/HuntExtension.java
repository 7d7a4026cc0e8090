package io.sunder.extension.hunt;

import io.sunder.extension.hunt.reference.Reference;
import io.sunder.extension.hunt.template.ThreadTemplates;
import io.sunder.harness.broker.InternalNames;
import io.sunder.harness.campaign.HuntProvider;
import io.sunder.harness.campaign.Merge;
import io.sunder.harness.campaign.summary.CampaignReport;
import io.sunder.harness.campaign.triage.ReferenceBuild;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.console.Console;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Connects hunts and references with campaigns. The jar also adds {@link HuntCommand}. */
public final class HuntExtension implements HuntProvider, InternalNames.Provider {
    @Override
    public String name() {
        return "hunt";
    }

    @Override
    public ReferenceBuild reference(String target) {
        return new Reference(target);
    }

    @Override
    public CampaignReport merge(Merge merge, List<Path> shards, Path directory, Console console) throws IOException {
        try {
            return HuntReport.ofShards(merge, shards, directory, console);
        } catch (IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public List<InternalNames.Group> internalNames() {
        return List.of(InternalNames.Group.ofTexts(
                "these thread names, so faults on those threads have no effect",
                ThreadTemplates.THREADS.stream().map(pattern -> pattern.replace("*", ""))));
    }
}
