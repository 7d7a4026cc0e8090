package io.sunder.harness.cli;

import io.sunder.harness.campaign.CampaignPlan.CampaignCase;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.harness.yaml.ScenarioException;
import io.sunder.harness.yaml.Suggestion;
import io.sunder.histories.history.IoReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the scenarios that a campaign is given: files, folders of them, names from the library. */
public final class CampaignSources {
    /** By the scenarios' names, in the order given. */
    private final Map<String, Found> scenarios = new LinkedHashMap<>();

    private final ScenarioProblems problems = new ScenarioProblems();

    private CampaignSources() {}

    private record Found(String source, String text) {}

    /**
     * Every scenario with every seed; one seed after the other, so that a short budget reaches all scenarios.
     *
     * @throws ScenarioException if some can't be found or read, or have one name; it tells of all of them
     */
    static List<CampaignCase> cases(List<String> sources, List<Long> seeds) {
        CampaignSources all = new CampaignSources();
        sources.forEach(source -> all.problems.collect(() -> all.add(source)));
        all.problems.throwAny();
        List<CampaignCase> cases = new ArrayList<>();
        for (long seed : seeds) {
            all.scenarios.forEach(
                    (name, found) -> cases.add(new CampaignCase(name, found.text(), seed, found.source())));
        }
        return cases;
    }

    private void add(String source) {
        Path path = Path.of(source);
        Optional<String> ofLibrary = ScenarioLibrary.text(source);
        if (Files.isDirectory(path) && ofLibrary.isEmpty()) {
            files(source, path).forEach(file -> problems.collect(() -> put(file.toString(), ScenarioFile.text(file))));
        } else if (Files.isRegularFile(path)) {
            put(source, ScenarioFile.text(path));
        } else {
            put(
                    source,
                    ofLibrary.orElseThrow(() -> new ScenarioException(
                            source,
                            0,
                            0,
                            "no such file or folder, and no scenario of that name in the library; "
                                    + Suggestion.of(source, ScenarioLibrary.names())
                                    + "'sunder list scenarios' shows all")));
        }
    }

    private void put(String source, String text) {
        String name = ScenarioFile.parse(source, text).name();
        if (scenarios.putIfAbsent(name, new Found(source, text)) != null) {
            throw new ScenarioException(source, 0, 0, "a second scenario with the name '" + name + "'");
        }
    }

    private static List<Path> files(String source, Path folder) {
        try (var list = Files.list(folder)) {
            List<Path> files = list.filter(file -> file.getFileName().toString().matches(".*\\.ya?ml"))
                    .sorted()
                    .toList();
            if (files.isEmpty()) {
                throw new ScenarioException(source, 0, 0, "no scenario file (*.yaml) in this folder");
            }
            return files;
        } catch (IOException e) {
            throw new ScenarioException(source, 0, 0, "the folder can't be read: " + IoReason.of(e));
        }
    }

    /** What is wrong with the scenarios of a campaign. It is said at once: one by one, mending them would take a call for each. */
    static final class ScenarioProblems {
        private final List<ScenarioException> found = new ArrayList<>();

        /** Does something with a scenario; if that can't be used, the others have their turn all the same. */
        void collect(Runnable step) {
            try {
                step.run();
            } catch (ScenarioException e) {
                found.add(e);
            }
        }

        /**
         * Ends what can't go on.
         *
         * @throws ScenarioException if there were problems; of several, each has a line of its own
         */
        void throwAny() {
            if (found.size() == 1) {
                throw found.get(0);
            }
            if (!found.isEmpty()) {
                throw new ScenarioException(
                        "campaign",
                        0,
                        0,
                        found.size() + " scenarios can't be used:"
                                + found.stream()
                                        .map(each -> "\n  " + each.getMessage())
                                        .collect(Collectors.joining()));
            }
        }
    }

    /**
     * The different seeds of a campaign.
     *
     * @param text as they were named: {@code 7}, {@code 1..50} or {@code 1..3,17}
     * @param values in the order given
     */
    record Seeds(String text, List<Long> values) {
        private static final Pattern PART = Pattern.compile("(\\d{1,18})(?:\\.\\.(\\d{1,18}))?");
        private static final int MOST = 100_000;

        Seeds {
            values = List.copyOf(values);
        }

        /** @throws IllegalArgumentException with a message for a person if there are none, or too many */
        static Seeds parse(String text) {
            Set<Long> seeds = new LinkedHashSet<>();
            for (String part : text.split(",", -1)) {
                Matcher matcher = PART.matcher(part.trim());
                if (!matcher.matches()) {
                    throw new IllegalArgumentException("'" + text + "' are no seeds such as 7, 1..50 or 1..3,17");
                }
                long first = Long.parseLong(matcher.group(1));
                long last = matcher.group(2) == null ? first : Long.parseLong(matcher.group(2));
                if (last < first || last - first >= MOST) {
                    throw new IllegalArgumentException("'" + part.trim() + "' is no range of 1 to " + MOST + " seeds");
                }
                for (long seed = first; seed <= last; seed++) {
                    seeds.add(seed);
                }
            }
            return new Seeds(text, List.copyOf(seeds));
        }
    }
}
