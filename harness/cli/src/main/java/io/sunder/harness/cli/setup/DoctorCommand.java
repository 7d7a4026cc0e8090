package io.sunder.harness.cli.setup;

import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cli.option.StoreOption;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code sunder doctor}: checks that this machine meets the requirements of a run. */
@Command(
        name = "doctor",
        description = "Checks that this machine can run clusters, and suggests fixes.",
        footer = {"", "Exit code: 0 if all requirements are met, otherwise 255."})
public final class DoctorCommand implements Callable<Integer> {
    @Mixin
    private StoreOption store = new StoreOption();

    @Override
    public Integer call() {
        List<DoctorCheck> checks = DoctorCheck.checkAll(store.directory);
        for (DoctorCheck check : checks) {
            String mark = switch (check.grade()) {
                case OK -> "ok     ";
                case OPTIONAL -> "absent ";
                case MISSING -> "MISSING";
            };
            System.out.printf(Locale.ROOT, "%s  %-12s %s%n", mark, check.subject(), check.description());
        }
        boolean ready = checks.stream().noneMatch(check -> check.grade() == DoctorCheck.Grade.MISSING);
        System.out.println(
                ready
                        ? "This machine can run clusters."
                        : "This machine cannot run clusters until the MISSING items are fixed.");
        return ready ? ExitCode.VALID : ExitCode.HARNESS;
    }
}
