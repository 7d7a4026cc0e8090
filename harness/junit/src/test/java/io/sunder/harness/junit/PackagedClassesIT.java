package io.sunder.harness.junit;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Examines the jar that users get. Maven puts it on this test's class path. */
@Tag("ci")
class PackagedClassesIT {
    private static List<String> classNames() throws IOException, URISyntaxException {
        try (ZipFile jar = new ZipFile(new File(SunderTest.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI()))) {
            return jar.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> name.endsWith(".class")
                            && !name.endsWith("package-info.class")
                            && !name.startsWith("io/sunder/shaded/"))
                    .map(name -> name.replace(".class", "").replace('/', '.'))
                    .toList();
        }
    }

    @Test
    void theJarHasNoCommandLineHuntSimulatorOrBroker() throws IOException, URISyntaxException {
        assertThat(classNames())
                .contains(SunderTest.class.getName())
                .noneMatch(name -> name.matches(
                        "io\\.sunder\\.(broker|harness\\.(cli|up|hunt|campaign|shrink|summary|trial))\\..*"))
                .filteredOn(name -> name.startsWith("io.sunder.simulator."))
                .allMatch(name -> name.matches(".*\\.(DiskFault|FileDamage|Preemption|ProcessLog)(\\$.*)?"));
    }

    /** A simulation runs with the jars in {@code sunder.home}, so the classes that drive one are never linked here. */
    @Test
    void noOtherClassNeedsWhatIsLeftOut() throws IOException, URISyntaxException {
        Set<String> present = Set.copyOf(classNames());
        JavaClasses classes = new ClassFileImporter()
                .importPackages("io.sunder.harness", "io.sunder.histories", "io.sunder.workloads");
        assertThat(classes.stream()
                        .filter(type -> present.contains(type.getName())
                                && !type.getPackageName().equals("io.sunder.harness.runtime.simulation"))
                        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                        .map(dependency -> dependency
                                .getTargetClass()
                                .getBaseComponentType()
                                .getName())
                        .filter(name -> name.startsWith("io.sunder.") && !name.startsWith("io.sunder.shaded."))
                        .distinct()
                        .toList())
                .isNotEmpty()
                .isSubsetOf(present);
    }
}
