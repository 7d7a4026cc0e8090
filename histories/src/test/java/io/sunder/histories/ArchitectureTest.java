package io.sunder.histories;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.verdict.Findings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The directions of the design, as far as they concern this module. */
@Tag("ci")
class ArchitectureTest {
    private static final String CHECK = "io.sunder.histories.check";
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
                .definedBy("io.sunder.histories.history..")
                .layer("trace")
                .definedBy("io.sunder.histories.trace")
                .layer("verdict")
                .definedBy("io.sunder.histories.verdict")
                .layer("check")
                .definedBy("io.sunder.histories.check..")
                .layer("table")
                .definedBy("io.sunder.histories.table")
                .layer("explain")
                .definedBy("io.sunder.histories.explain")
                .layer("convert")
                .definedBy("io.sunder.histories.convert..")
                .whereLayer("history")
                .mayNotAccessAnyLayer()
                .whereLayer("trace")
                .mayOnlyAccessLayers("history")
                .whereLayer("verdict")
                .mayOnlyAccessLayers("history", "trace")
                .whereLayer("check")
                .mayOnlyAccessLayers("history", "trace", "verdict")
                .whereLayer("table")
                .mayOnlyAccessLayers("history", "trace", "verdict", "check")
                .whereLayer("explain")
                .mayOnlyAccessLayers("history", "trace", "verdict", "check", "table")
                .whereLayer("convert")
                .mayOnlyAccessLayers("history")
                .check(CLASSES);
    }

    @Test
    void checkPackagesUseOnlyLowerLayers() {
        layeredArchitecture()
                .consideringOnlyDependenciesInAnyPackage(CHECK + "..")
                .layer("entry point")
                .definedBy(CHECK)
                .layer("anomaly")
                .definedBy(
                        CHECK + ".anomaly",
                        CHECK + ".cluster",
                        CHECK + ".external",
                        CHECK + ".replica",
                        CHECK + ".transaction")
                .layer("invariant")
                .definedBy(CHECK + ".invariant")
                .layer("rule")
                .definedBy(CHECK + ".rule")
                .layer("finding")
                .definedBy(CHECK + ".finding")
                .layer("progress")
                .definedBy(CHECK + ".progress")
                .layer("index")
                .definedBy(CHECK + ".index")
                .layer("position")
                .definedBy(CHECK + ".position")
                .layer("timeline")
                .definedBy(CHECK + ".timeline")
                .layer("graph")
                .definedBy(CHECK + ".graph")
                .whereLayer("anomaly")
                .mayOnlyAccessLayers("rule", "finding", "progress", "index", "position", "timeline", "graph")
                .whereLayer("invariant")
                .mayOnlyAccessLayers("rule", "finding", "index", "timeline")
                .whereLayer("rule")
                .mayOnlyAccessLayers("index", "timeline")
                .whereLayer("finding")
                .mayOnlyAccessLayers("rule", "progress", "index", "timeline")
                .whereLayer("index")
                .mayOnlyAccessLayers("progress", "position", "timeline")
                .whereLayer("progress")
                .mayOnlyAccessLayers("position", "timeline")
                .whereLayer("position")
                .mayOnlyAccessLayers("timeline")
                .whereLayer("timeline")
                .mayNotAccessAnyLayer()
                .whereLayer("graph")
                .mayNotAccessAnyLayer()
                .check(CLASSES);
    }

    @Test
    void checkClassesHaveNoDependencyCycles() {
        slices().assignedFrom(new TopLevelClasses()).should().beFreeOfCycles().check(CLASSES);
    }

    /** A checker that built its own findings would bypass the requirements. */
    @Test
    void onlyTheReportCreatesFindings() {
        noClasses()
                .that()
                .doNotBelongToAnyOf(Report.class, Findings.class)
                .should()
                .callConstructorWhere(target(owner(type(Findings.class))))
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
                        "de.siegmar.fastcsv..",
                        "org.HdrHistogram..",
                        "org.apache.commons.io..",
                        "org.apache.commons.text..",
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

    /** Evidence reaches the model as typed events, never as JSON or as text to be matched. */
    @Test
    void theModelParsesNothing() {
        noClasses()
                .that()
                .resideInAnyPackage(CHECK + ".timeline", CHECK + ".rule")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("tools.jackson..", "java.util.regex")
                .check(CLASSES);
    }

    /** Makes one slice of each top-level class under {@code check}, together with its nested classes. */
    private static final class TopLevelClasses implements SliceAssignment {
        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            String name = type.getName();
            return name.startsWith(CHECK + ".")
                    ? SliceIdentifier.of(name.split("\\$", 2)[0])
                    : SliceIdentifier.ignore();
        }

        @Override
        public String getDescription() {
            return "top-level classes under " + CHECK;
        }
    }
}
