package io.sunder.harness.campaign.runs;

import io.sunder.harness.broker.ProgramFiles;
import io.sunder.harness.broker.Target;
import io.sunder.harness.extension.Extensions;
import io.sunder.harness.io.files.ModuleClassPath;
import io.sunder.harness.run.plan.ClientChoice;
import io.sunder.harness.scenario.Scenario;
import io.sunder.workloads.application.Application;
import io.sunder.workloads.workload.Workload;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The programs on which a result depends: the target, the versions that its nodes switch to, their plug-ins, the
 * client, the application, and Sunder. Saved results count only while the checksum stays the same.
 *
 * @param checksum a checksum of the programs' files, as far as they are known
 * @param unidentified the programs that can change although the checksum does not, such as a script that starts others
 */
public record TestedBuild(String checksum, List<String> unidentified) {
    private static final String SUNDER = ProgramFiles.checksum(Stream.concat(
                    ModuleClassPath.of("sunder-campaign").stream(),
                    Extensions.all().stream().flatMap(one -> ModuleClassPath.of(one).stream()))
            .distinct()
            .toList());

    private static final Pattern IDENTIFIED_CLIENT = Pattern.compile("java(:[0-9.]+)?|" + ClientChoice.OF_TARGET);

    public TestedBuild {
        unidentified = List.copyOf(unidentified);
    }

    /** Returns the build that a scenario tests. */
    public static TestedBuild of(Scenario scenario) {
        Stream<Target> upgrades = scenario.faultSupport().additionalTargets().stream();
        TestedBuild cluster = of(
                Stream.concat(Stream.of(scenario.target()), upgrades).toList(),
                scenario.workload().get(Workload.CLIENT),
                scenario.cluster().jvm().jars());
        return scenario.workload().application().map(cluster::with).orElse(cluster);
    }

    private TestedBuild with(Application application) {
        List<Path> files = new ArrayList<>(
                ProgramFiles.namedIn(List.copyOf(application.commands().values()), application.directory()));
        application.files().stream().filter(Files::isRegularFile).forEach(files::add);
        return new TestedBuild(
                Integer.toHexString(
                        List.of(checksum, ProgramFiles.checksum(files)).hashCode()),
                Stream.concat(unidentified.stream(), Stream.of("the application"))
                        .toList());
    }

    /** Returns the build of a target that is tested with the built-in client. */
    public static TestedBuild of(Target target) {
        return of(List.of(target), Workload.CLIENT.defaultValue(), List.of());
    }

    private static TestedBuild of(List<Target> targets, String client, List<Path> jars) {
        List<String> parts = new ArrayList<>(List.of(SUNDER));
        List<String> unidentified = new ArrayList<>();
        for (Target target : targets) {
            target.build().ifPresent(parts::add);
            if (!target.isIdentified()) {
                unidentified.add("the target " + target);
            }
        }
        jars.stream().filter(Files::isRegularFile).forEach(jar -> parts.add(ProgramFiles.checksum(List.of(jar))));
        if (!IDENTIFIED_CLIENT.matcher(client).matches()) {
            parts.add(ProgramFiles.checksum(ProgramFiles.namedIn(List.of(client))));
            unidentified.add("the client program");
        }
        return new TestedBuild(Integer.toHexString(parts.hashCode()), unidentified);
    }
}
