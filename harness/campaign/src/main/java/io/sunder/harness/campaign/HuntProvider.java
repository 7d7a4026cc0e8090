package io.sunder.harness.campaign;

import io.sunder.harness.campaign.summary.CampaignReport;
import io.sunder.harness.campaign.triage.ReferenceBuild;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.extension.Extension;
import io.sunder.harness.io.console.Console;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The services of the hunt extension that campaigns and merges use. */
public interface HuntProvider extends Extension {
    /**
     * Returns the reference for a target, as {@code --target} accepts it.
     *
     * @throws UsageException if the target is invalid, or is an existing cluster
     */
    ReferenceBuild reference(String target);

    /**
     * Merges the files that only hunts have, after their results and runs were merged, and reports on the whole hunt.
     *
     * @throws UsageException if the hunt's target is not on this machine
     */
    CampaignReport merge(Merge merge, List<Path> shards, Path directory, Console console) throws IOException;
}
