package io.sunder.histories;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Test;

/** The directions of the design, as far as they concern this module. */
class ArchitectureTest {
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("io.sunder");

    /** A package that is missing here, empty, or used by another one than these fails the test. */
    @Test
    void roomsUseOnlyWhatLiesBelowThem() {
        layeredArchitecture()
                .consideringOnlyDependenciesInAnyPackage("io.sunder..")
                .ensureAllClassesAreContainedInArchitectureIgnoring("io.sunder.histories")
                .layer("history")
                .definedBy("io.sunder.histories.history")
                .layer("verdict")
                .definedBy("io.sunder.histories.verdict")
                .layer("check")
                .definedBy("io.sunder.histories.check")
                .layer("explain")
                .definedBy("io.sunder.histories.explain")
                .layer("convert")
                .definedBy("io.sunder.histories.convert")
                .whereLayer("history")
                .mayNotAccessAnyLayer()
                .whereLayer("verdict")
                .mayOnlyAccessLayers("history")
                .whereLayer("check")
                .mayOnlyAccessLayers("history", "verdict")
                .whereLayer("explain")
                .mayOnlyAccessLayers("history", "verdict", "check")
                .whereLayer("convert")
                .mayOnlyAccessLayers("history")
                .check(CLASSES);
    }

    @Test
    void dependsOnNothingOfOursAndNoKafka() {
        classes()
                .that()
                .resideInAPackage("io.sunder.histories..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "io.sunder.histories..",
                        "java..",
                        "tools.jackson..",
                        "com.fasterxml.jackson..",
                        "it.unimi.dsi.fastutil..",
                        "com.github.luben.zstd..",
                        "us.bpsm.edn..",
                        "org.jspecify..")
                .check(CLASSES);
    }

    @Test
    void checkersAskNoClockAndNoChance() {
        noClasses()
                .that()
                .resideInAPackage("io.sunder.histories.check..")
                .should()
                .dependOnClassesThat()
                .haveFullyQualifiedName("java.util.Random")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .check(CLASSES);
    }
}
