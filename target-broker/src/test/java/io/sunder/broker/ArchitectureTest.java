package io.sunder.broker;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.time.Clock;
import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The core uses no I/O, system clock or randomness, and packages have no cycles. */
@Tag("ci")
class ArchitectureTest {
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("io.sunder.broker");

    /** Fails if a package is not listed here, is empty, or has a dependency that is not listed. */
    @Test
    void packagesDependOnlyOnLowerLayers() {
        layeredArchitecture()
                .consideringOnlyDependenciesInAnyPackage("io.sunder..")
                .ensureAllClassesAreContainedInArchitecture()
                .layer("defect")
                .definedBy("io.sunder.broker.defect")
                .layer("replica")
                .definedBy("io.sunder.broker.replica")
                .layer("controller")
                .definedBy("io.sunder.broker.controller")
                .layer("log")
                .definedBy("io.sunder.broker.log")
                .layer("network")
                .definedBy("io.sunder.broker.network")
                .layer("quorum")
                .definedBy("io.sunder.broker.quorum")
                .layer("server")
                .definedBy("io.sunder.broker.server")
                .layer("main")
                .definedBy("io.sunder.broker")
                .whereLayer("defect")
                .mayNotAccessAnyLayer()
                .whereLayer("replica")
                .mayOnlyAccessLayers("defect")
                .whereLayer("controller")
                .mayOnlyAccessLayers("defect", "replica")
                .whereLayer("log")
                .mayOnlyAccessLayers("defect", "replica")
                .whereLayer("network")
                .mayOnlyAccessLayers("replica")
                .whereLayer("quorum")
                .mayOnlyAccessLayers("controller", "defect", "log", "network", "replica")
                .whereLayer("server")
                .mayOnlyAccessLayers("controller", "defect", "log", "network", "quorum", "replica")
                .whereLayer("main")
                .mayOnlyAccessLayers("server")
                .check(CLASSES);
    }

    @Test
    void onlyNetworkAndServerUseNetty() {
        noClasses()
                .that()
                .resideOutsideOfPackages("io.sunder.broker.network..", "io.sunder.broker.server..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.netty..")
                .check(CLASSES);
    }

    @Test
    void handlersReachDiskAndNetworkOnlyThroughTheirOwnPackages() {
        noClasses()
                .that()
                .resideInAPackage("io.sunder.broker.quorum..")
                .and()
                .doNotHaveSimpleName("MetadataLog")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("java.nio.file..", "java.nio.channels..", "io.sunder.broker.server..")
                .check(CLASSES);
    }

    @Test
    void theCoreIsPure() {
        classes()
                .that()
                .resideInAnyPackage(
                        "io.sunder.broker.defect..", "io.sunder.broker.replica..", "io.sunder.broker.controller..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "io.sunder.broker.defect..",
                        "io.sunder.broker.replica..",
                        "io.sunder.broker.controller..",
                        "java.lang..",
                        "java.util..",
                        "org.apache.kafka.common..",
                        "org.slf4j",
                        "org.jspecify..")
                .check(CLASSES);
        noClasses()
                .that()
                .resideInAnyPackage("io.sunder.broker.replica..", "io.sunder.broker.controller..")
                .should()
                .dependOnClassesThat()
                .haveNameMatching("java.util.Random|org.slf4j.LoggerFactory")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .check(CLASSES);
    }

    @Test
    void theLogUsesOnlyKafkasRecordFormats() {
        noClasses()
                .that()
                .resideInAPackage("io.sunder.broker.log..")
                .should()
                .dependOnClassesThat()
                .resideOutsideOfPackages(
                        "io.sunder.broker.log..",
                        "io.sunder.broker.defect..",
                        "io.sunder.broker.replica..",
                        "org.apache.kafka.common..",
                        "org.slf4j..",
                        "org.jspecify.annotations..",
                        "java..")
                .check(CLASSES);
    }

    @Test
    void theLogUsesNoSystemClockOrRandomness() {
        noClasses()
                .that()
                .resideInAPackage("io.sunder.broker.log..")
                .should()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .dependOnClassesThat()
                .areAssignableTo(Random.class)
                .orShould()
                .dependOnClassesThat()
                .areAssignableTo(Clock.class)
                .orShould()
                .dependOnClassesThat()
                .areAssignableTo(Instant.class)
                .orShould()
                .dependOnClassesThat()
                .areAssignableTo(Thread.class)
                .check(CLASSES);
    }
}
