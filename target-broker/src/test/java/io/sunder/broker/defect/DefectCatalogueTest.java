package io.sunder.broker.defect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class DefectCatalogueTest {
    @Test
    void theResourceMatchesTheEnum() throws IOException {
        try (InputStream in = Defect.class.getResourceAsStream("defects.tsv")) {
            List<List<String>> lines = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> List.of(line.split("\t", -1)))
                    .toList();
            for (List<String> columns : lines) {
                assertEquals(6, columns.size(), "expected id, era, anomaly, step, source and description: " + columns);
                assertTrue(columns.stream().noneMatch(String::isBlank), "a column is empty: " + columns);
            }
            assertEquals(
                    Arrays.stream(Defect.values())
                            .map(defect -> List.of(defect.id(), defect.era().name()))
                            .toList(),
                    lines.stream().map(columns -> columns.subList(0, 2)).toList(),
                    "update src/main/resources/io/sunder/broker/defect/defects.tsv");
        }
    }

    @Test
    void idsAreUniqueIgnoringCase() {
        assertEquals(
                Defect.values().length,
                Arrays.stream(Defect.values())
                        .map(d -> d.id().toLowerCase(java.util.Locale.ROOT))
                        .distinct()
                        .count());
    }

    @Test
    void everyDefectIsCheckedByProductionCode() {
        Set<String> read = usedBy(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS);
        for (Defect defect : Defect.values()) {
            assertTrue(read.contains(defect.name()), defect + " has no effect: no code checks it");
        }
    }

    @Test
    void everyDefectHasAScenarioOrATest() {
        Set<String> tested = usedBy(ImportOption.Predefined.ONLY_INCLUDE_TESTS);
        for (Defect defect : Defect.values()) {
            String scenario = "defect-" + defect.id().toLowerCase(Locale.ROOT) + ".yaml";
            assertTrue(
                    Stream.of("../workloads", "../harness/extensions/kafka-faults")
                                    .anyMatch(module ->
                                            Files.exists(Path.of(module, "src/main/resources/scenarios", scenario)))
                            || tested.contains(defect.name()),
                    "there is neither a scenario " + scenario + " nor a test that enables it");
        }
    }

    /** Returns the names of the defects that the selected classes refer to. */
    private static Set<String> usedBy(ImportOption which) {
        return new ClassFileImporter()
                .withImportOption(which).importPackages("io.sunder.broker").stream()
                        .filter(type -> !type.isEquivalentTo(Defect.class))
                        .flatMap(type -> type.getFieldAccessesFromSelf().stream())
                        .filter(access -> access.getTargetOwner().isEquivalentTo(Defect.class))
                        .map(access -> access.getTarget().getName())
                        .collect(Collectors.toSet());
    }
}
