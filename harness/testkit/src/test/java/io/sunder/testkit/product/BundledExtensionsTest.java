package io.sunder.testkit.product;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.cli.Subcommand;
import io.sunder.harness.extension.BundledExtensions;
import io.sunder.harness.extension.BundledExtensions.Term;
import io.sunder.harness.extension.Extension;
import io.sunder.harness.extension.Extensions;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.FaultProvider;
import io.sunder.harness.fault.random.NemesisKind;
import io.sunder.harness.fault.random.NemesisProvider;
import io.sunder.harness.io.files.ModuleClassPath;
import io.sunder.harness.runtime.ClusterRuntime;
import io.sunder.harness.runtime.RuntimeProvider;
import io.sunder.harness.scenario.WorkloadProvider;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** A build without an extension knows it only from {@code bundled.txt}, which must therefore match the code. */
class BundledExtensionsTest {
    private static List<String> listed(Extension extension, Term term) {
        return BundledExtensions.entries().stream()
                .filter(entry -> entry.extension().equals(extension.name()) && entry.term() == term)
                .flatMap(entry -> entry.names().stream())
                .toList();
    }

    static List<Extension> extensions() {
        return Extensions.all();
    }

    @Test
    void allAreInstalledInTheOrderOnWhichSeedsDepend() {
        assertThat(extensions())
                .extracting(Extension::name)
                .containsExactly("kafka-faults", "simulation", "known-bugs", "applications", "assess", "hunt");
        assertThat(BundledExtensions.absent()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("extensions")
    void theListHasWhatAnExtensionProvides(Extension extension) {
        assertThat(listed(extension, Term.FAULT))
                .containsExactlyInAnyOrderElementsOf(
                        extension instanceof FaultProvider provider
                                ? provider.faults().stream()
                                        .map(FaultKind::name)
                                        .toList()
                                : List.of());
        assertThat(listed(extension, Term.NEMESIS))
                .containsExactlyInAnyOrderElementsOf(
                        extension instanceof NemesisProvider provider
                                ? provider.nemeses().stream()
                                        .map(NemesisKind::label)
                                        .toList()
                                : List.of());
        assertThat(listed(extension, Term.RUNTIME))
                .containsExactlyInAnyOrderElementsOf(
                        extension instanceof RuntimeProvider provider
                                ? provider.runtimes().stream()
                                        .map(ClusterRuntime::name)
                                        .toList()
                                : List.of());
        assertThat(listed(extension, Term.WORKLOAD))
                .isEqualTo(
                        extension instanceof WorkloadProvider provider
                                ? List.of(provider.workload().name())
                                : List.of());
    }

    @ParameterizedTest
    @MethodSource("extensions")
    void theListHasTheCommandsOfAnExtension(Extension extension) {
        Path jar = ModuleClassPath.location(extension.getClass());
        assertThat(Extensions.services(Subcommand.class, getClass().getClassLoader()))
                .filteredOn(
                        command -> ModuleClassPath.location(command.getClass()).equals(jar))
                .extracting(command -> command.getClass()
                        .getAnnotation(CommandLine.Command.class)
                        .name())
                .containsExactlyInAnyOrderElementsOf(listed(extension, Term.COMMAND));
    }
}
