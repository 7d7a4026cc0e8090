package io.sunder.testkit.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.extension.application.scenario.ApplicationSyntax;
import io.sunder.extension.hunt.feature.Features;
import io.sunder.extension.hunt.template.ChangeableSetting;
import io.sunder.extension.hunt.template.EpisodeProperty;
import io.sunder.extension.hunt.template.Exclusion;
import io.sunder.extension.hunt.template.FaultTemplate;
import io.sunder.extension.hunt.template.FaultTemplates;
import io.sunder.harness.broker.TargetFileSyntax;
import io.sunder.harness.campaign.runs.DefectCatalogue;
import io.sunder.harness.campaign.runs.DefectCatalogue.PlantedDefect;
import io.sunder.harness.fault.nemesis.FaultKinds;
import io.sunder.harness.io.yaml.DurationText;
import io.sunder.harness.io.yaml.KeySyntax;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioSyntax;
import io.sunder.harness.scenario.WorkloadParser;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.workloads.workload.ApplicationWorkload;
import io.sunder.workloads.workload.Setting;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Verifies that the generated reference pages match the code; {@code -Dsunder.docs.rewrite=true} regenerates them.
 * {@code ContractTableTest} generates the table of anomalies.
 */
class ReferencePagesTest {
    private static final Path DOCS = Path.of("../../docs");
    private static final String REWRITE = "sunder.docs.rewrite";

    @Test
    void theExamplesOfFaultsAreUpToDate() throws IOException {
        assertSection(
                "reference/faults.md",
                "faults",
                FaultKinds.ALL.stream()
                        .map(kind -> kind.name() + ": " + kind.example() + "\n")
                        .collect(Collectors.joining("", "```yml\n", "```\n")));
    }

    @Test
    void guaranteesAreUpToDate() throws IOException {
        Stream<String> rows =
                Stream.of(Guarantee.values()).map(guarantee -> row(code(guarantee.json()), guarantee.description()));
        assertSection("reference/results.md", "guarantees", table("Guarantee | Meaning", rows));
    }

    @Test
    void eachReasonForUnknownHasARemedy() throws IOException {
        String section = Files.readString(DOCS.resolve("troubleshooting.md")).split("## Reasons for unknown\n", 2)[1];
        Stream<String> withRemedy = Pattern.compile("(?m)^\\| `([a-z-]+)` \\| [^|]+ \\| [^|]+ \\|$")
                .matcher(section)
                .results()
                .map(row -> row.group(1));

        assertThat(withRemedy)
                .containsExactlyInAnyOrderElementsOf(Stream.of(UnknownReason.Kind.values())
                        .map(UnknownReason.Kind::json)
                        .toList());
    }

    @Test
    void jsonSchemasAreUpToDate() throws IOException {
        assertPage(DOCS.resolve("reference/sunder-scenario.schema.json"), ScenarioSyntax.jsonSchema());
        assertPage(DOCS.resolve("reference/sunder-target.schema.json"), TargetFileSyntax.jsonSchema());
    }

    @Test
    void huntFeaturesAreUpToDate() throws IOException {
        Stream<String> features = Features.ALL.stream()
                .map(feature -> row(code(feature.name()), keywords(feature.needs()), keywords(feature.provides())));
        Stream<String> templates =
                Stream.concat(templates(FaultTemplates.ALL, ""), templates(FaultTemplates.SIMULATED, "yes"));

        assertSection("contributing/hunts.md", "features", table("Feature | Needs | Provides", features));
        assertSection("contributing/hunts.md", "templates", table("Needs | Templates | Only in simulation", templates));
    }

    @Test
    void theExclusionsOfHuntsAreUpToDate() throws IOException {
        Map<Exclusion, List<String>> names = new LinkedHashMap<>();
        BiConsumer<String, List<Exclusion>> add = (name, exclusions) -> exclusions.forEach(exclusion ->
                names.computeIfAbsent(exclusion, key -> new ArrayList<>()).add(code(name)));
        Features.ALL.forEach(feature -> add.accept(feature.name(), feature.exclusions()));
        Stream.concat(FaultTemplates.ALL.stream(), FaultTemplates.SIMULATED.stream())
                .forEach(template -> add.accept(template.name(), template.exclusions()));
        Stream<String> rows = names.entrySet().stream()
                .map(entry -> row(
                        String.join(", ", entry.getValue()),
                        keywords(entry.getKey().properties()),
                        entry.getKey().reason()));

        assertSection("contributing/hunts.md", "exclusions", table("Features and templates | Not with | Reason", rows));
    }

    @Test
    void theSettingsThatHuntsLeaveOutAreUpToDate() throws IOException {
        Map<String, String> names = ChangeableSetting.ALL.stream()
                .filter(setting -> setting.whyLeftOut().isPresent())
                .collect(Collectors.groupingBy(
                        setting -> setting.whyLeftOut().orElseThrow(),
                        LinkedHashMap::new,
                        Collectors.mapping(setting -> code(setting.name()), Collectors.joining(", "))));
        Stream<String> rows = names.entrySet().stream().map(entry -> row(entry.getValue(), entry.getKey()));

        assertSection("contributing/hunts.md", "unchanged-settings", table("Settings | Reason", rows));
    }

    /** Returns one row for each precondition, without the templates that only random schedules use. */
    private static Stream<String> templates(List<FaultTemplate> templates, String simulationOnly) {
        Map<EpisodeProperty, String> names = templates.stream()
                .filter(template -> template.backgroundPercent() > 0 || template.huntWeight() > 0)
                .collect(Collectors.groupingBy(
                        FaultTemplate::needs,
                        LinkedHashMap::new,
                        Collectors.mapping(template -> code(template.name()), Collectors.joining(", "))));
        return names.entrySet().stream()
                .map(entry -> row(keywords(Set.of(entry.getKey())), entry.getValue(), simulationOnly));
    }

    private static String keywords(Set<EpisodeProperty> properties) {
        return properties.stream()
                .filter(property -> property != EpisodeProperty.ANY)
                .sorted()
                .map(YamlValue::keyword)
                .collect(Collectors.joining(", "));
    }

    @Test
    void theSettingsOfWorkloadsAreUpToDate() throws IOException {
        Stream<String> settings = WorkloadParser.ALL.stream()
                .flatMap(one -> one.settings().stream())
                .distinct()
                .map(ReferencePagesTest::setting);

        assertSection(
                "reference/scenarios.md",
                "workload-settings",
                table("Key | Workloads | Default | Description", settings));
    }

    @Test
    void theSettingsOfApplicationsAreUpToDate() throws IOException {
        Stream<String> rows = ApplicationSyntax.KEYS.stream()
                .map(key -> row(
                        code(key.name()),
                        key.use() == KeySyntax.Use.REQUIRED
                                ? "required"
                                : key.defaultValue()
                                        .map(ReferencePagesTest::code)
                                        .orElse(""),
                        key.description()));

        assertSection(
                "extensions/applications/reference.md",
                "application-settings",
                table("Key | Default | Description", rows));
    }

    private static String setting(Setting<?> setting) {
        List<Workload> owners = WorkloadParser.ALL.stream()
                .filter(one -> one.settings().contains(setting))
                .toList();
        Object standard = WorkloadSettings.of(owners.get(0)).entries().getOrDefault(setting.key(), "");
        return row(
                code(setting.key()),
                owners.equals(WorkloadParser.ALL)
                        ? "all"
                        : owners.equals(WorkloadParser.ALL.stream()
                                        .filter(one -> !(one instanceof ApplicationWorkload))
                                        .toList())
                                ? "all but `application`"
                                : owners.stream().map(one -> code(one.name())).collect(Collectors.joining(", ")),
                standard instanceof Duration time ? DurationText.format(time) : standard.toString(),
                setting.description());
    }

    @Test
    void theReadmeCountsThePlantedBugs() throws IOException {
        Path list = Path.of("../../target-broker/src/main/resources/io/sunder/broker/defect/defects.tsv");
        List<PlantedDefect> defects =
                DefectCatalogue.parse(Files.readString(list)).defects();
        String claim = "finds "
                + defects.stream().filter(one -> one.scenarioText().isPresent()).count() + " of the "
                + defects.size() + " planted defects";
        assertTrue(Files.readString(Path.of("../../README.md")).contains(claim), "README.md should say: " + claim);
    }

    @Test
    void theScenarioOfTheReadmeIsValidAndShort() throws IOException {
        String yaml = Files.readString(Path.of("../../README.md"))
                .split("```yaml\n", 2)[1]
                .split("```", 2)[0];

        assertEquals(2, ScenarioFile.parse("README.md", yaml).faults().size());
        assertTrue(yaml.lines().count() <= 10, yaml);
    }

    private static String code(String text) {
        return "`" + text + "`";
    }

    static String row(String... cells) {
        return Stream.of(cells).map(cell -> cell.replace("|", "\\|")).collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    static String table(String head, Stream<String> rows) {
        return "| " + head + " |\n|" + head.replaceAll("[^|]+", "---") + "|\n" + rows.collect(Collectors.joining());
    }

    static void assertSection(String file, String name, String table) throws IOException {
        String page = Files.readString(DOCS.resolve(file));
        String marker = "<!-- generated: " + name + " (see CONTRIBUTING.md) -->\n";
        assertTrue(page.contains(marker), file + " lacks " + marker);
        int start = page.indexOf(marker) + marker.length();
        assertPage(
                DOCS.resolve(file),
                page.substring(0, start) + table + page.substring(page.indexOf("<!-- end -->", start)));
    }

    private static void assertPage(Path file, String expected) throws IOException {
        if (Boolean.getBoolean(REWRITE)) {
            Files.writeString(file, expected);
        }
        assertEquals(
                expected,
                Files.exists(file) ? Files.readString(file) : "",
                file + " is out of date; run this test with -D" + REWRITE + "=true");
    }
}
