package io.sunder.testkit.bench;

import java.util.List;
import java.util.Locale;

/** What a user does, as {@link CompareBench} times it. */
enum Measurement {
    HELP(5, Input.NONE, "--help"),
    LIST(5, Input.NONE, "list scenarios"),
    DRY_RUN(5, Input.NONE, "run --dry-run"),
    CHECK_PLAIN(5, Input.PLAIN, "check plain.jsonl"),
    CHECK_HISTORY(5, Input.QUICKSTART, "check small.edn"),
    CHECK_QUICKSTART(5, Input.QUICKSTART, "check small/latest"),
    CHECK_LARGE(3, Input.LARGE, "check large/latest"),
    EXPLAIN_LARGE(3, Input.LARGE, "explain large/latest"),
    REPORT_LARGE(3, Input.LARGE, "report large/latest -o report.html"),
    PROCESSES(1, Input.NONE, "run quickstart --seeds 1..12 --runtime process"),
    CONTAINERS(1, Input.NONE, "run quickstart --seeds 1..12 --runtime docker"),
    SIMULATION_SHORT(1, Input.SIMULATOR, "run quickstart --seeds 1..6 --runtime simulation"),
    SIMULATION_LONG(1, Input.SIMULATOR, "run quickstart --seeds 1..100 --runtime simulation"),
    FIRST_VERDICT(1, Input.CLONE, "./sunder run"),
    VERIFY(1, Input.CLONE, "mvn -B verify");

    /** What has to exist before a measurement. */
    enum Input {
        NONE,
        /** A million generated events. */
        PLAIN,
        /** A recorded run, and its history in the format that Jepsen reads. */
        QUICKSTART,
        /** A recorded run that has lost records, with as many events as the machine can record in 20 seconds. */
        LARGE,
        /** The jars that a build rewrites for its first simulation. */
        SIMULATOR,
        /** A new clone of the checkout, in which the command runs, and an empty cache. Maven's repository is kept. */
        CLONE
    }

    final int rounds;
    final Input input;
    private final String command;

    Measurement(int rounds, Input input, String command) {
        this.rounds = rounds;
        this.input = input;
        this.command = command;
    }

    /** Returns the arguments of the launcher or, in a clone, the whole command. */
    List<String> words() {
        return List.of(command.split(" ", -1));
    }

    /** Returns whether an exit code shows that all of the work was done. An analysis may have any verdict. */
    boolean accepts(int exitCode) {
        return exitCode == 0 || (exitCode <= 2 && (input == Input.LARGE || input == Input.QUICKSTART));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
