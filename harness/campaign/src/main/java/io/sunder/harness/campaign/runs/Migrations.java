package io.sunder.harness.campaign.runs;

import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.runtime.ImageSettings;
import io.sunder.harness.scenario.ScenarioDocument;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Changes what earlier releases have stored into today's form. They named no version, so each migration recognizes the
 * forms that it changes, and leaves the others as they are.
 */
public final class Migrations {
    private Migrations() {}

    /** Migrates {@code shard.json}, whose plan had cases, and one line of settings for each scenario. */
    public static void shard(ObjectNode shard) {
        if (!(shard.path("plan") instanceof ObjectNode plan) || !plan.has("cases")) {
            return;
        }
        plan.set("entries", plan.remove("cases"));
        plan.putArray("skipped");
        ObjectNode identities = plan.putObject("identities");
        plan.required("settings").forEachEntry((name, line) -> identity(identities.putObject(name), line.asString()));
        shard.putArray("untested");
        // A hunt only said that it had ended, so its journal may have any length.
        if (shard.required("ended").asBoolean()) {
            shard.put("ended", 0);
        } else {
            shard.putNull("ended");
        }
    }

    /** The line begins with {@code TARGET, build CHECKSUM, runtime NAME}. */
    private static void identity(ObjectNode identity, String line) {
        String[] parts = line.split(", ", 4);
        identity.put("target", parts[0])
                .put("build", parts[1].split(" ", -1)[1])
                .put("runtime", parts[2].split(" ", -1)[1])
                .put("engine", "");
        identity.set("images", JsonMapper.shared().valueToTree(ImageSettings.none()));
        identity.putObject("settings").put("the settings", line);
        identity.putObject("secrets");
    }

    /** Migrates {@code nights.json}, which did not count the runs that passed with lost records. */
    public static void nights(ObjectNode nights) {
        Stream.of("earlier", "own")
                .flatMap(list -> nights.path(list).valueStream())
                .filter(entry -> !entry.has("lossy"))
                .forEach(entry -> entry.asObject().put("lossy", 0));
    }

    /** Migrates a line of {@code results.jsonl}. */
    static void result(ObjectNode result) {
        rename(result, "undecided", "gaps");
        rename(result, "comparison-seconds", "triage-seconds");
        result.path("gaps")
                .valueStream()
                .filter(gap -> gap.asString("").startsWith("its outage "))
                .forEach(gap -> result.set("outage-gap", gap));
        if (result.path("tested") instanceof ObjectNode tested && tested.has("claims")) {
            tested.remove("claims")
                    .forEachEntry((name, value) -> tested.withArrayProperty("require")
                            .add(value.asString().isEmpty() ? name : name + "=" + value.asString()));
        }
    }

    private static void rename(ObjectNode document, String earlier, String name) {
        if (document.has(earlier)) {
            document.set(name, document.remove(earlier));
        }
    }

    /** Migrates a scenario or a schedule of a run, whose {@code claim} had both guarantees and settings to assume. */
    public static String scenario(String source, String text) {
        ScenarioDocument file = ScenarioDocument.parse(source, text);
        if (file.at("claim").isEmpty()) {
            return text;
        }
        YamlValue claim = file.at("claim").get();
        Stream<String> words = claim.isMap()
                ? claim.strings().entrySet().stream().map(Object::toString)
                : claim.oneOrList().stream().map(YamlValue::text);
        Map<Boolean, List<String>> bySetting = words.collect(Collectors.partitioningBy(word -> word.contains("=")));
        Map<String, String> contract = new TreeMap<>();
        bySetting.getOrDefault(true, List.of()).stream()
                .map(word -> word.split("=", 2))
                .forEach(setting -> contract.put(setting[0], setting[1]));
        return file.without("claim")
                .adding("require", bySetting.getOrDefault(false, List.of()))
                .withAll("contract", contract)
                .text();
    }
}
