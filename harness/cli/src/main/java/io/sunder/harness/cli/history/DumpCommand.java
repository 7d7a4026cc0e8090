package io.sunder.harness.cli.history;

import io.sunder.harness.cli.option.Converters;
import io.sunder.harness.cli.option.StoreOption;
import io.sunder.harness.cluster.evidence.ReplicaDump;
import io.sunder.harness.cluster.evidence.ReplicaDump.DumpedBatch;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.histories.history.IoReason;
import io.sunder.histories.history.Suggestion;
import io.sunder.histories.verdict.Extent.OffsetRange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** {@code sunder explain dump}: prints the replicas' logs as they were on disk at the end of a run. */
@Command(
        name = "dump",
        description = {
            "Shows a partition's log as each broker had it on disk at the end of a run.",
            "For a large log, a run keeps only the batches near anomalies, elections and both ends, unless it had --keep-data.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  sunder explain dump latest --partition orders-0 --node 2",
            "  sunder explain dump latest --partition orders-0 --offset 1009"
        })
final class DumpCommand implements Runnable {
    private static final String ROW = "%-15s %5s %10s %8s %10s  %-13s %s";
    private static final int NEIGHBOURS = 3;
    private static final int VALUES = 4;

    @Parameters(paramLabel = "RUN", description = "A run, such as latest.")
    private String run = "";

    @Mixin
    private StoreOption store = new StoreOption();

    @Option(
            names = "--partition",
            paramLabel = "PARTITION",
            required = true,
            description = "A partition, such as orders-0.")
    private String partition = "";

    @Option(
            names = "--node",
            paramLabel = "NODE",
            converter = Converters.NodeId.class,
            description = "Show only the replica on this node, such as 2 or broker-2.")
    private Optional<Integer> node = Optional.empty();

    @Option(names = "--offset", paramLabel = "N", description = "Show only the batches around this offset.")
    private Optional<Long> offset = Optional.empty();

    @Option(names = "--json", description = "Print one JSON object for each batch, with all values.")
    private boolean json;

    @Override
    public void run() {
        Path directory = RunDirectory.named(run, store.directory)
                .filter(one -> Files.exists(one.scenario()))
                .findFirst()
                .orElseThrow(() -> new UsageException("there is no run " + run))
                .path();
        try {
            for (Map.Entry<Integer, Path> file : replicas(directory).entrySet()) {
                print(file.getKey(), ReplicaDump.read(file.getValue()));
            }
        } catch (IOException e) {
            throw new UsageException(IoReason.of(e));
        }
    }

    private Map<Integer, Path> replicas(Path directory) throws IOException {
        Map<String, SortedMap<Integer, Path>> all = ReplicaDump.files(directory);
        Map<Integer, Path> replicas = all.get(partition);
        if (replicas == null) {
            throw new UsageException(
                    all.isEmpty()
                            ? directory + " has no replica logs; a run saves them when it ends"
                            : "the run has no partition " + partition + "; " + Suggestion.of(partition, all.keySet())
                                    + "it has " + String.join(", ", all.keySet()));
        }
        if (node.isPresent() && !replicas.containsKey(node.get())) {
            throw new UsageException("node " + node.get() + " has no replica of " + partition + "; its replicas are on "
                    + replicas.keySet());
        }
        return node.map(id -> Map.of(id, replicas.get(id))).orElse(replicas);
    }

    private void print(int id, ReplicaDump dump) {
        List<DumpedBatch> batches = offset.map(at -> around(dump.batches(), at)).orElse(dump.batches());
        if (json) {
            batches.forEach(batch -> System.out.println(
                    JsonMapper.shared().<ObjectNode>valueToTree(batch).put("node", id)));
            return;
        }
        System.out.println(partition + " on node " + id + ": first offset " + dump.start() + ", log end offset "
                + dump.end() + ", " + dump.total() + " batches");
        System.out.println("leader-epoch-checkpoint: "
                + dump.epochs().stream().map(epoch -> "epoch " + epoch).collect(Collectors.joining(", ")));
        dump.damage().forEach(damage -> System.out.println("damaged: " + damage));
        offset.filter(at -> dump.at(at).isEmpty())
                .ifPresent(at ->
                        System.out.println("none of the kept batches has offset " + at + "; these are the nearest"));
        System.out.println(ROW.formatted("offsets", "epoch", "producer", "sequence", "CRC", "transaction", "values"));
        for (int i = 0; i < batches.size(); i++) {
            long skipped =
                    i == 0 ? 0 : batches.get(i).number() - batches.get(i - 1).number() - 1;
            if (skipped > 0) {
                System.out.println("... " + skipped + " batches were not kept ('sunder run --keep-data' keeps all)");
            }
            System.out.println(line(batches.get(i)).stripTrailing());
        }
        System.out.println();
    }

    private static List<DumpedBatch> around(List<DumpedBatch> all, long at) {
        int before = (int) all.stream().takeWhile(batch -> batch.last() < at).count();
        return all.subList(Math.max(0, before - NEIGHBOURS), Math.min(all.size(), before + NEIGHBOURS + 1));
    }

    private String line(DumpedBatch batch) {
        String values = batch.values().values().stream()
                        .limit(VALUES)
                        .map(String::valueOf)
                        .collect(Collectors.joining(" "))
                + (batch.values().size() > VALUES ? " ..." : "")
                + offset.filter(batch.values()::containsKey)
                        .map(at -> "  <- offset " + at + " is " + batch.values().get(at))
                        .orElse("");
        return ROW.formatted(
                new OffsetRange(batch.first(), batch.last()),
                batch.epoch(),
                batch.producer() < 0 ? "-" : batch.producer() + "/" + batch.producerEpoch(),
                batch.sequence() < 0 ? "-" : batch.sequence(),
                batch.crc(),
                batch.transaction().isEmpty() ? "-" : batch.transaction(),
                batch.intact() ? values : "(the CRC does not match)");
    }
}
