package io.sunder.harness.fault;

import io.sunder.harness.link.Direction;
import io.sunder.harness.link.LinkEffect;
import io.sunder.harness.link.OnFrames;
import io.sunder.harness.toxiproxy.ApiNames;
import io.sunder.harness.yaml.DurationText;
import io.sunder.harness.yaml.Suggestion;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.harness.yaml.YamlValue.Entries;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Effects on chosen Kafka frames: {@code hold}, {@code drop}, {@code close}, {@code delay} with an {@code api}, and {@code error},
 * which answers requests.
 */
final class FrameEffects {
    private static final String NOT_AT_RANDOM =
            "somebody has to say which frames, and only the embedded engine knows them";

    static final List<FaultKind> KINDS = List.of(
            LinkFault.kind(
                            "hold",
                            "holds chosen requests or responses: api, message, nth, count, percent, client-id, transactional-id, partition",
                            "{from: leader(orders-0), to: controller, api: AlterPartition, message: request}")
                    .notAtRandom(NOT_AT_RANDOM),
            LinkFault.kind(
                            "drop",
                            "discards a chosen request or response, and what follows on its connection",
                            "{link: 2>1, api: Fetch, message: response, nth: 2, count: all, partition: orders-0}")
                    .notAtRandom(NOT_AT_RANDOM),
            LinkFault.kind(
                            "close",
                            "closes the connection instead of delivering a chosen request or response",
                            "{link: client>1, api: Produce, message: request, count: 7, client-id: me}")
                    .notAtRandom(NOT_AT_RANDOM),
            LinkFault.kind(
                            "error",
                            "answers chosen requests with an error, instead of the broker: api, code, nth, count",
                            "{from: client, to: txn-coordinator(pay), api: EndTxn, code: INVALID_TXN_STATE, count: 3}")
                    .notAtRandom(NOT_AT_RANDOM));

    private static final String ANSWER = "error";

    private static final Set<String> SETTINGS = Set.of(
            "link",
            "from",
            "to",
            "links",
            "node",
            "api",
            "message",
            "nth",
            "count",
            "percent",
            "client-id",
            "partition",
            "transactional-id");

    private FrameEffects() {}

    /** Whether a kind has no other meaning. */
    static boolean isAlways(String kind) {
        return KINDS.stream().anyMatch(one -> one.word().equals(kind));
    }

    /** Whether the kind with these settings is about frames. */
    static boolean isMeant(String kind, Set<String> settings) {
        return isAlways(kind) || (kind.equals("delay") && settings.contains("api"));
    }

    /** Which way the frames go that are meant; only requests are answered. */
    static Direction direction(String kind, Entries entries) {
        return kind.equals(ANSWER)
                ? Direction.REQUEST
                : entries.required("message").oneOf(List.of(Direction.REQUEST, Direction.RESPONSE), "is no message");
    }

    /** Reads the effect from all that the fault tells. */
    static LinkEffect read(String kind, Entries entries, ClusterNames names) {
        Set<String> known = new TreeSet<>(SETTINGS);
        if (kind.equals("delay")) {
            known.addAll(List.of("latency", "jitter"));
        } else if (kind.equals(ANSWER)) {
            known.add("code");
            known.remove("message");
        }
        entries.byKey().forEach((key, value) -> {
            if (!known.contains(key)) {
                throw value.error("unknown key '" + key + "' for " + kind + " of Kafka frames; "
                        + Suggestion.of(key, known) + "known here: " + String.join(", ", known));
            }
        });
        String api = api(entries.required("api"));
        OnFrames.Choice choice = new OnFrames.Choice(
                api,
                entries.find("nth").map(nth -> nth.number(1, Long.MAX_VALUE)).orElse(1L),
                entries.find("count").map(FrameEffects::count).orElse(1L),
                entries.find("client-id").map(YamlValue::text).orElse(""),
                entries.find("partition").map(key -> partition(key, api, names)).orElse(""),
                entries.find("transactional-id")
                        .map(id -> transactionalId(id, api, direction(kind, entries)))
                        .orElse(""),
                entries.find("percent").map(percent -> percent.integer(1, 100)).orElse(100));
        if (kind.equals(ANSWER)) {
            return answer(choice, entries.required("code"));
        }
        return kind.equals("delay")
                ? OnFrames.delay(choice, LinkEffects.delay(entries.required("latency"), entries.find("jitter")))
                : new OnFrames(OnFrames.Action.valueOf(kind.toUpperCase(Locale.ROOT)), choice, Duration.ZERO);
    }

    private static LinkEffect answer(OnFrames.Choice choice, YamlValue code) {
        try {
            return OnFrames.answer(choice, code.text());
        } catch (IllegalArgumentException e) {
            throw code.error(String.valueOf(e.getMessage()));
        }
    }

    /** {@code all} is all of them. */
    private static long count(YamlValue count) {
        return count.text().equals("all") ? 0 : count.number(1, Long.MAX_VALUE);
    }

    private static String api(YamlValue name) {
        return ApiNames.find(name.text())
                .orElseThrow(() -> name.error("Kafka has no API '" + name.text() + "'; one such as "
                        + String.join(", ", ApiNames.like(name.text())) + " was expected"));
    }

    private static String transactionalId(YamlValue id, String api, Direction direction) {
        if (direction != Direction.REQUEST || !ApiNames.TRANSACTIONAL.contains(api)) {
            throw id.error("only requests of " + ApiNames.TRANSACTIONAL + " tell a transactional id");
        }
        return id.text();
    }

    private static String partition(YamlValue key, String api, ClusterNames names) {
        if (!ApiNames.tellsPartitions(ApiNames.api(api).orElseThrow())) {
            throw key.error("only frames of Fetch and Produce tell their partitions, those of " + api + " don't");
        }
        return names.partition(key);
    }

    /** The settings, to be written. The topic's id, which a run adds, is left out: it is another one in every cluster. */
    static Map<String, Object> settings(OnFrames onFrames, Direction direction) {
        OnFrames.Choice choice = onFrames.choice();
        Map<String, Object> settings = new LinkedHashMap<>();
        if (onFrames.action() != OnFrames.Action.ERROR) {
            settings.put("message", YamlValue.word(direction));
        }
        settings.put("api", choice.api());
        settings.put("nth", choice.nth());
        settings.put("count", choice.count() == 0 ? "all" : choice.count());
        if (choice.percent() < 100) {
            settings.put("percent", choice.percent());
        }
        if (!choice.clientId().isEmpty()) {
            settings.put("client-id", choice.clientId());
        }
        if (!choice.transactionalId().isEmpty()) {
            settings.put("transactional-id", choice.transactionalId());
        }
        if (!choice.partition().isEmpty()) {
            settings.put("partition", choice.partition());
        }
        if (onFrames.action() == OnFrames.Action.DELAY) {
            settings.put("latency", DurationText.format(onFrames.latency()));
            if (!onFrames.jitter().isZero()) {
                settings.put("jitter", DurationText.format(onFrames.jitter()));
            }
        } else if (onFrames.action() == OnFrames.Action.ERROR) {
            settings.put("code", onFrames.error());
        }
        return settings;
    }
}
