package io.sunder.harness.runner.replay;

import io.sunder.harness.io.files.AtomicFile;
import io.sunder.harness.io.files.StoredFormat;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The file {@value #FILE} of a simulated run. The same scenario and seed give the same hashes with the same builds.
 *
 * @param historyHash the SHA-256 of the history file
 * @param builds a checksum or version of Sunder, of the JDK, and of each target
 */
public record SimulationRecord(
        long seed, SimulationTotals totals, String historyHash, SortedMap<String, String> builds) {
    public static final String FILE = "simulation.json";
    private static final StoredFormat FORMAT = new StoredFormat("sunder-simulation", 1);

    /** The file with the steps of the simulation, which {@code StepReader} reads. */
    public static final String STEPS = "steps.bin";

    /** The file with the stacks of all threads, after a failure of the simulation. */
    public static final String STACKS = "threads.txt";

    /** Returns the record of a finished simulation. */
    public static SimulationRecord of(long seed, SimulationTotals totals, Path history, Map<String, String> builds)
            throws IOException {
        try (DigestInputStream in =
                new DigestInputStream(Files.newInputStream(history), MessageDigest.getInstance("SHA-256"))) {
            in.transferTo(OutputStream.nullOutputStream());
            return new SimulationRecord(
                    seed, totals, HexFormat.of().formatHex(in.getMessageDigest().digest()), new TreeMap<>(builds));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /** Returns the record in a run directory, or empty if the run was not simulated. */
    public static Optional<SimulationRecord> read(Path runDirectory) throws IOException {
        return FORMAT.read(runDirectory.resolve(FILE), SimulationRecord.class);
    }

    public void write(Path runDirectory) throws IOException {
        AtomicFile.writeJson(runDirectory.resolve(FILE), FORMAT.document(this));
    }
}
