package io.sunder.testkit;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.link.LinkFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ModuleDirectionsTest {
    private static final JavaClasses OURS = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.sunder");

    private static final JavaClasses HARNESS = OURS.that(resideInAPackage("io.sunder.harness.."));

    /** Each package, with those that it may use besides the packages of the first row, which use no other. */
    private static final String LAYERS = """
            console files metadata node toxiproxy yaml:
            link sut:
            cluster: link sut
            trace: link
            docker evidence simulation: link sut cluster
            application: link sut cluster docker
            directory: cluster evidence simulation
            trust: sut directory
            fault: link sut cluster application trust
            nemesis: link sut trace fault
            scenario: sut cluster fault nemesis
            run: link sut cluster trace docker evidence simulation application directory trust fault nemesis scenario
            signature: evidence
            baseline: signature
            report: evidence simulation signature baseline
            runner: sut cluster trace docker evidence simulation directory trust scenario run signature report
            up: sut cluster directory fault nemesis scenario run
            trial: sut cluster simulation directory trust scenario run signature baseline runner
            shrink: sut directory trust nemesis scenario run report trial
            crash: trace simulation application directory trust fault nemesis scenario run report runner trial
            summary: directory signature baseline report trial
            campaign: sut docker directory nemesis scenario run baseline trial summary
            hunt: link sut cluster docker directory trust fault nemesis scenario run signature baseline report runner trial shrink summary campaign
            cli: link sut cluster docker evidence simulation directory trust fault nemesis scenario run signature baseline report runner up trial shrink crash summary campaign hunt
            """;

    /** Also fails if a package is missing from the layers, or is empty. */
    @Test
    void packagesDependOnlyOnLowerLayers() {
        List<String> rows = LAYERS.lines().toList();
        String base = rows.get(0).replace(":", "");
        var layers = layeredArchitecture()
                .consideringOnlyDependenciesInAnyPackage("io.sunder.harness..")
                .ensureAllClassesAreContainedInArchitectureIgnoring("io.sunder.harness");
        for (String row : rows) {
            String[] sides = row.split(":", -1);
            for (String name : sides[0].split(" ", -1)) {
                var rule = layers.layer(name)
                        .definedBy("io.sunder.harness." + name + "..")
                        .whereLayer(name);
                layers = sides[0].equals(base)
                        ? rule.mayNotAccessAnyLayer()
                        : rule.mayOnlyAccessLayers((base + sides[1]).split(" ", -1));
            }
        }
        layers.check(HARNESS);
    }

    /** The steps of a run are in {@code run.phase}, and only the registry knows the parts. */
    @Test
    void onlyTheRegistryNamesThePartsOfARun() {
        String[] parts = {"io.sunder.harness.run.part", "io.sunder.harness.run.application"};
        noClasses()
                .that()
                .resideOutsideOfPackages(parts)
                .and()
                .doNotHaveSimpleName("RunParts")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(parts)
                .check(HARNESS);
    }

    /** Central code reads a fault's declaration. */
    @Test
    void onlyALinkFaultTestsForItsOwnType() {
        assertEquals(
                List.of(LinkFault.class.getName()),
                HARNESS.stream()
                        .flatMap(type -> type.getInstanceofChecks().stream())
                        .filter(check -> check.getRawType().isAssignableTo(Fault.class))
                        .map(check -> check.getOwner().getOwner().getName())
                        .toList());
    }

    @Test
    void modulesDependOnEachOtherInOneDirection() {
        layeredArchitecture()
                .consideringOnlyDependenciesInAnyPackage("io.sunder..")
                .ensureAllClassesAreContainedInArchitecture()
                .layer("histories")
                .definedBy("io.sunder.histories..")
                .layer("workloads")
                .definedBy("io.sunder.workloads..")
                .layer("simulator")
                .definedBy("io.sunder.simulator..")
                .layer("harness")
                .definedBy("io.sunder.harness..")
                .whereLayer("histories")
                .mayNotAccessAnyLayer()
                .whereLayer("simulator")
                .mayNotAccessAnyLayer()
                .whereLayer("workloads")
                .mayOnlyAccessLayers("histories")
                .check(OURS);
    }

    /** Top-level type names are unique, so that a name identifies one file. */
    @Test
    void topLevelTypeNamesAreUniqueAcrossModules() throws IOException {
        Map<String, List<Path>> types = new TreeMap<>();
        for (String module : List.of(
                "histories",
                "workloads",
                "target-broker",
                "harness",
                "harness/junit",
                "harness/simulator",
                "harness/testkit")) {
            try (Stream<Path> files = Files.walk(Path.of("../..", module, "src/main/java"))) {
                files.filter(file -> file.toString().endsWith(".java"))
                        .filter(file -> !file.endsWith("package-info.java"))
                        .forEach(
                                file -> types.computeIfAbsent(file.getFileName().toString(), name -> new ArrayList<>())
                                        .add(file));
            }
        }
        assertTrue(types.size() > 400, "only " + types.size() + " files were seen");
        types.values().removeIf(files -> files.size() == 1);
        assertEquals(Map.of(), types);
    }
}
