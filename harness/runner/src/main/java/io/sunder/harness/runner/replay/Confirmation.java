package io.sunder.harness.runner.replay;

import io.sunder.harness.io.files.AtomicFile;
import io.sunder.harness.io.files.StoredFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The file {@value #FILE} of a simulated run: how often its finding has shown in replays on real nodes. */
public record Confirmation(List<ConfirmationAttempt> attempts) {
    public static final String FILE = "confirmation.json";
    private static final StoredFormat FORMAT = new StoredFormat("sunder-confirmation", 1);

    /**
     * The replays that looked for one symptom on one kind of nodes.
     *
     * @param nodes such as {@code processes} or {@code containers}
     * @param symptom such as {@code lost-write}
     * @param omittedFaults the ids of the faults that only a simulation can inject
     */
    public record ConfirmationAttempt(String nodes, String symptom, int hits, int runs, List<String> omittedFaults) {
        public ConfirmationAttempt {
            omittedFaults = List.copyOf(omittedFaults);
        }

        private String describe() {
            return (hits > 0 ? "confirmed on " + nodes + " in " : "not confirmed on " + nodes + ": shown in ")
                    + hits + " of " + runs + " (" + symptom + ")"
                    + (omittedFaults.isEmpty()
                            ? ""
                            : ", without the simulation-only faults " + String.join(", ", omittedFaults));
        }
    }

    public Confirmation {
        attempts = List.copyOf(attempts);
    }

    /** Returns the confirmation in a run directory, which has no attempts if there is no file. */
    public static Confirmation read(Path runDirectory) throws IOException {
        return FORMAT.read(runDirectory.resolve(FILE), Confirmation.class).orElse(new Confirmation(List.of()));
    }

    /** Returns a copy with more replays, which are added to earlier ones of the same nodes and symptom. */
    public Confirmation plus(ConfirmationAttempt more) {
        List<ConfirmationAttempt> all = new ArrayList<>();
        int hits = more.hits;
        int runs = more.runs;
        for (ConfirmationAttempt earlier : attempts) {
            if (earlier.nodes.equals(more.nodes) && earlier.symptom.equals(more.symptom)) {
                hits += earlier.hits;
                runs += earlier.runs;
            } else {
                all.add(earlier);
            }
        }
        all.add(new ConfirmationAttempt(more.nodes, more.symptom, hits, runs, more.omittedFaults));
        return new Confirmation(all);
    }

    /** Returns one line for each attempt, or one that says that there was none. */
    public List<String> lines() {
        return attempts.isEmpty()
                ? List.of("simulation only: not yet tried on real nodes")
                : attempts.stream().map(ConfirmationAttempt::describe).toList();
    }

    public void write(Path runDirectory) throws IOException {
        AtomicFile.writeJson(runDirectory.resolve(FILE), FORMAT.document(this));
    }
}
