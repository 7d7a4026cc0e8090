package io.sunder.harness.campaign;

import io.sunder.harness.campaign.runs.DirectoryLock;
import io.sunder.harness.campaign.runs.JobFile;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.RunStore;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.summary.CampaignHtml;
import io.sunder.harness.campaign.summary.CampaignReport;
import io.sunder.harness.campaign.summary.CampaignTrend;
import io.sunder.harness.campaign.summary.JUnitXml;
import io.sunder.harness.campaign.summary.ResultTable;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.files.FolderKind;
import io.sunder.harness.run.directory.RunDirectory;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The locked directory of a campaign, hunt or merge, with its results, runs, settings and summaries. */
public final class CampaignDirectory implements AutoCloseable {
    private final Path path;
    private final DirectoryLock lock;
    private final ResultFile results;

    private CampaignDirectory(Path path, DirectoryLock lock) {
        this.path = path;
        this.lock = lock;
        this.results = new ResultFile(path);
    }

    /**
     * Locks a directory for a campaign, hunt or merge, and creates it if it does not exist.
     *
     * @throws UsageException if it is in use, or has an input or the files of others
     */
    public static CampaignDirectory lock(Path path, FolderKind kind, List<Path> inputs) {
        return new CampaignDirectory(path, DirectoryLock.acquire(path, kind, inputs));
    }

    public ResultFile results() {
        return results;
    }

    public RunStore runs() {
        return new RunStore(path);
    }

    /**
     * Records the identity and the shard of the work that starts or resumes here.
     *
     * @param advice appended to the message of the exception
     * @throws UsageException if the directory has results of other settings or of another shard
     */
    public void register(ShardFile work, String advice) {
        String remedy = "Choose another directory with --folder" + advice;
        Optional<WorkShard> earlier = ShardFile.read(path).map(ShardFile::shard);
        if (results.exists() && !earlier.orElse(work.shard()).equals(work.shard())) {
            throw new UsageException(path + " has results of other settings: they belong to shard "
                    + earlier.orElseThrow() + ", not " + work.shard() + ". " + remedy);
        }
        JobFile identities = new JobFile(path);
        Set<String> registered = identities.read().keySet();
        List<String> withResults = results.latest().stream()
                .map(RunSummary::key)
                .map(key -> registered.contains(key.scenario()) ? key.scenario() : key.comparedScenario())
                .distinct()
                .toList();
        identities.register(work.plan().identities(), withResults, remedy);
        work.write(path);
    }

    /** Writes {@code outcome.txt}, {@code junit.xml}, {@code summary.html}, the table and the trend. */
    public CampaignReport summarize(CampaignReport report) {
        CampaignTrend trend =
                CampaignTrend.read(path).with(report.episodes() ? report.counted() : results.latest(), report.at());
        RunDirectory.write(
                path.resolve("outcome.txt"), report.decision().result().json() + "\n");
        RunDirectory.write(path.resolve("junit.xml"), JUnitXml.of(report));
        RunDirectory.write(path.resolve(CampaignHtml.FILE), CampaignHtml.of(report, trend));
        RunDirectory.write(path.resolve(ResultTable.FILE), report.table().csv());
        trend.write(path);
        return report;
    }

    @Override
    public void close() {
        lock.close();
    }
}
