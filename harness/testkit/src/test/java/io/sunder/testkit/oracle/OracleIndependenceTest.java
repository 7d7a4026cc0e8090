package io.sunder.testkit.oracle;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;

class OracleIndependenceTest {
    @Test
    void theOracleUsesNoPartOfSunderButTheSimulator() {
        String oracle = RunTruth.class.getPackageName();
        noClasses()
                .should()
                .dependOnClassesThat(
                        resideInAPackage("io.sunder..").and(resideOutsideOfPackages(oracle, "io.sunder.simulator..")))
                .because("a mistake that the oracle shares with the checker would go unnoticed")
                .check(new ClassFileImporter().importPackages(oracle));
    }
}
