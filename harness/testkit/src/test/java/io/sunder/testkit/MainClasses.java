package io.sunder.testkit;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.nio.file.Path;
import java.util.List;

/** The main classes of all modules, which are imported once for the tests of their structure. */
final class MainClasses {
    static final List<String> MODULES = List.of(
            "histories",
            "workloads",
            "target-broker",
            "harness/node",
            "harness/proxy",
            "harness/core",
            "harness/runner",
            "harness/report",
            "harness/campaign",
            "harness/cli",
            "harness/junit",
            "harness/extensions/kafka-faults",
            "harness/extensions/simulation",
            "harness/extensions/simulation/simulator",
            "harness/extensions/known-bugs",
            "harness/extensions/applications",
            "harness/extensions/assess",
            "harness/extensions/hunt",
            "harness/testkit");

    static final JavaClasses ALL = new ClassFileImporter()
            .importPaths(MODULES.stream()
                    .map(module -> Path.of("../..", module, "target/classes"))
                    .toList());

    private MainClasses() {}

    static DescribedPredicate<JavaClass> inModule(String module) {
        return DescribedPredicate.describe(
                "are in " + module,
                type -> type.getBaseComponentType()
                        .getSource()
                        .orElseThrow()
                        .getUri()
                        .getPath()
                        .contains("/" + module + "/target/"));
    }
}
