package io.sunder.harness.campaign.runs;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.error.RunException;
import io.sunder.harness.io.files.StateFile;
import io.sunder.harness.io.files.StoredFormat;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.histories.history.MalformedEventException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.commons.lang3.ArrayUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The journal {@code results.jsonl}: one {@link ResultLine} when a run ends, and another whenever triage adds a record
 * to it, so that interrupted work can be resumed. The last line of a run applies. An incomplete last line is ignored,
 * and its run is repeated. Thread-safe. All methods throw {@link RunException} if the file cannot be read or written,
 * or if a complete line is not a result.
 */
public final class ResultFile {
    public static final String NAME = "results.jsonl";
    private static final JsonMapper JSON = new JsonMapper();
    private static final StoredFormat FORMAT = new StoredFormat("sunder-result", 1, Migrations::result);

    private final Path file;

    /** The parsed lines, which are valid as long as the file has the size and the time of {@link #parsedAt}. */
    private final List<RunSummary> parsed = new ArrayList<>();

    private Optional<Stamp> parsedAt = Optional.empty();

    /** The number of bytes in the parsed lines. */
    private long parsedBytes;

    private record Stamp(long size, FileTime modified) {}

    /** Creates an accessor for the result file in a directory. Neither has to exist. */
    public ResultFile(Path directory) {
        this.file = directory.resolve(NAME);
    }

    /** Returns whether the file exists, with or without results. */
    public boolean exists() {
        return RunException.wrapIo("the results cannot be read", () -> StateFile.exists(file));
    }

    /** Appends a result, and returns it. */
    public synchronized RunSummary add(RunSummary result) {
        return RunException.wrapIo(file + " cannot be written", () -> {
            Files.createDirectories(file.toAbsolutePath().getParent());
            refresh();
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                channel.truncate(parsedBytes);
            }
            String line = line(result);
            Files.writeString(file, line, StandardOpenOption.APPEND);
            parsed.add(parse(line, parsed.size() + 1));
            parsedAt = stamp();
            parsedBytes = parsedAt.orElseThrow().size;
            return result;
        });
    }

    /** Appends a result under another key, and returns it with that key. */
    public RunSummary add(RunKey key, RunSummary result) {
        return add(new RunSummary(
                key, result.expected(), result.outcome(), result.seconds(), result.runPath(), result.triage()));
    }

    /** Replaces all results, as a merge does. */
    public synchronized void write(List<RunSummary> results) {
        parsedAt = Optional.empty();
        RunDirectory.write(file, results.stream().map(ResultFile::line).collect(Collectors.joining()));
    }

    /** Adds records of triage to the latest result of a run, and returns it. Writes nothing if they change nothing. */
    public synchronized RunSummary append(RunKey key, TriageRecord... records) {
        RunSummary saved = Objects.requireNonNull(latestByKey().get(key), key::toString);
        RunSummary triaged = saved.with(records);
        return triaged.findings().equals(saved.findings()) ? saved : add(triaged);
    }

    /** Applies a baseline to all results, and appends those whose tickets change. */
    public synchronized void classify(Baseline baseline) {
        for (RunSummary saved : latest()) {
            RunSummary classified = saved.against(baseline);
            if (!classified.equals(saved)) {
                add(classified);
            }
        }
    }

    /** Returns a result with its run in this directory, ready for changes; see {@link RunStore#adopt}. */
    public RunSummary adopt(RunSummary result) {
        return runs().adopt(result);
    }

    /** Returns the store beside this file. */
    public RunStore runs() {
        return new RunStore(file.resolveSibling(""));
    }

    /** Deletes the file. */
    public synchronized void clear() {
        RunException.wrapIo(file + " cannot be deleted", () -> Files.deleteIfExists(file));
    }

    /** Returns all results in the order in which they were added. */
    public synchronized List<RunSummary> read() {
        refresh();
        return List.copyOf(parsed);
    }

    /** Parses the file, unless it is unchanged. A long hunt reads its journal after each of thousands of episodes. */
    private void refresh() {
        Optional<Stamp> now = stamp();
        if (now.isEmpty() || !now.equals(parsedAt)) {
            parsedAt = Optional.empty();
            parsed.clear();
            byte[] lines = completeLines();
            new String(lines, StandardCharsets.UTF_8)
                    .lines()
                    .forEach(line -> parsed.add(parse(line, parsed.size() + 1)));
            parsedBytes = lines.length;
            parsedAt = now;
        }
    }

    private Optional<Stamp> stamp() {
        return RunException.wrapIo(
                file + " cannot be read",
                () -> exists()
                        ? Optional.of(new Stamp(Files.size(file), Files.getLastModifiedTime(file)))
                        : Optional.empty());
    }

    /** Returns the latest result of each key. */
    public List<RunSummary> latest() {
        return List.copyOf(latestByKey().values());
    }

    /** Returns the latest result of each of these keys that has one, in the order of the keys. */
    public List<RunSummary> latest(List<RunKey> keys) {
        return keys.stream().map(latestByKey()::get).filter(Objects::nonNull).toList();
    }

    private Map<RunKey, RunSummary> latestByKey() {
        Map<RunKey, RunSummary> byKey = new LinkedHashMap<>();
        read().forEach(result -> byKey.put(result.key(), result));
        return byKey;
    }

    /** Returns bytes, because an incomplete line may end in the middle of a character. */
    private byte[] completeLines() {
        byte[] bytes =
                exists() ? RunException.wrapIo(file + " cannot be read", () -> Files.readAllBytes(file)) : new byte[0];
        return Arrays.copyOf(bytes, ArrayUtils.lastIndexOf(bytes, (byte) '\n') + 1);
    }

    private RunSummary parse(String line, int number) {
        try {
            return ResultLine.fromJson(FORMAT.current(file, JSON.readTree(line)));
        } catch (StreamReadException e) {
            // Jackson's message may refer to a position in an unnamed source.
            throw corrupt(number, "not JSON", e);
        } catch (JacksonException e) {
            throw corrupt(number, e.getOriginalMessage(), e);
        } catch (IllegalArgumentException | MalformedEventException e) {
            throw corrupt(number, String.valueOf(e.getMessage()), e);
        }
    }

    private RunException corrupt(int line, String reason, RuntimeException cause) {
        return new RunException(
                file + ", line " + line + ", is not the result of a run (" + reason
                        + "); remove the line to repeat its run",
                cause);
    }

    private static String line(RunSummary result) {
        return FORMAT.document(ResultLine.toJson(result)) + "\n";
    }
}
