package io.sunder.harness.fault;

import io.sunder.harness.link.Direction;
import io.sunder.harness.link.FrameEffect;
import io.sunder.harness.link.LinkEffect;
import io.sunder.harness.toxiproxy.ApiNames;
import io.sunder.harness.yaml.Suggestion;
import io.sunder.harness.yaml.YamlMapping;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.harness.yaml.YamlValue.Entries;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Parses and writes effects on selected Kafka frames: {@code hold}, {@code drop}, {@code close}, {@code error}, and
 * {@code delay} with an {@code api}.
 */
final class FrameEffects {
    static final List<FaultKind> KINDS = List.of(
            kind(
                    "hold",
                    "holds chosen requests or responses: api, message, nth, count, percent, client-id, transactional-id, partition",
                    "{from: leader(orders-0), to: controller, api: AlterPartition, message: request}"),
            kind(
                    "drop",
                    "discards a chosen request or response, and what follows on its connection",
                    "{link: 2-to-1, api: Fetch, message: response, nth: 2, count: all, partition: orders-0}"),
            kind(
                    "close",
                    "closes the connection instead of delivering a chosen request or response",
                    "{link: client-to-1, api: Produce, message: request, count: 7, client-id: me}"),
            kind(
                    "error",
                    "responds to chosen requests with an error, instead of the broker: api, code, nth, count",
                    "{from: client, to: txn-coordinator(pay), api: EndTxn, code: INVALID_TXN_STATE, count: 3}"));

    private static final String ERROR_KIND = "error";

    private static final Set<String> FILTER_KEYS =
            Set.of("api", "nth", "count", "percent", "client-id", "partition", "transactional-id");

    private FrameEffects() {}

    private static FaultKind kind(String name, String description, String example) {
        return LinkFault.kind(name, description, example)
                .excludedFromRandom("the frames must be specified, and only the embedded engine parses them");
    }

    /** Returns whether this kind always applies to frames. */
    static boolean isFrameKind(String kind) {
        return KINDS.stream().anyMatch(one -> one.name().equals(kind));
    }

    /** Returns whether this kind applies to frames when it has these keys. */
    static boolean appliesToFrames(String kind, Set<String> settings) {
        return isFrameKind(kind) || (kind.equals("delay") && settings.contains("api"));
    }

    /** Reads the direction of the selected frames. {@code error} applies only to requests. */
    static Direction direction(String kind, Entries entries) {
        return kind.equals(ERROR_KIND)
                ? Direction.REQUEST
                : entries.required("message")
                        .oneOf(List.of(Direction.REQUEST, Direction.RESPONSE), "is not a message type");
    }

    /** Reads the effect from the fault's entries. */
    static LinkEffect read(String kind, Entries entries, ClusterNames names) {
        Set<String> known = new TreeSet<>(FILTER_KEYS);
        known.addAll(List.of("link", "from", "to", "links", "node"));
        known.add(kind.equals(ERROR_KIND) ? "code" : "message");
        if (kind.equals("delay")) {
            known.addAll(List.of("latency", "jitter"));
        }
        entries.byKey().forEach((key, value) -> {
            if (!known.contains(key)) {
                throw value.error("unknown key '" + key + "' for " + kind + " of Kafka frames; "
                        + Suggestion.of(key, known) + "known here: " + String.join(", ", known));
            }
        });
        String api = api(entries.required("api"));
        FrameEffect.FrameFilter filter = new FrameEffect.FrameFilter(
                api,
                entries.find("nth").map(nth -> nth.number(1, Long.MAX_VALUE)).orElse(1L),
                entries.find("count").map(FrameEffects::count).orElse(1L),
                entries.text("client-id", ""),
                entries.find("partition")
                        .map(name -> partition(name, api, names))
                        .orElse(""),
                entries.find("transactional-id")
                        .map(id -> transactionalId(id, api, direction(kind, entries)))
                        .orElse(""),
                entries.integer("percent", 1, 100, 100));
        if (kind.equals(ERROR_KIND)) {
            return errorResponse(filter, entries.required("code"));
        }
        return kind.equals("delay")
                ? FrameEffect.delay(filter, LinkEffects.delay(entries))
                : new FrameEffect(FrameEffect.Action.valueOf(kind.toUpperCase(Locale.ROOT)), filter, Duration.ZERO);
    }

    private static LinkEffect errorResponse(FrameEffect.FrameFilter filter, YamlValue code) {
        try {
            return FrameEffect.errorResponse(filter, code.text());
        } catch (IllegalArgumentException e) {
            throw code.error(String.valueOf(e.getMessage()));
        }
    }

    /** Returns 0, meaning no limit, for {@code all}. */
    private static long count(YamlValue count) {
        return count.text().equals("all") ? 0 : count.number(1, Long.MAX_VALUE);
    }

    private static String api(YamlValue name) {
        return ApiNames.find(name.text())
                .orElseThrow(() -> name.error("Kafka has no API '" + name.text() + "'; one such as "
                        + String.join(", ", ApiNames.suggestions(name.text())) + " was expected"));
    }

    private static String transactionalId(YamlValue id, String api, Direction direction) {
        if (direction != Direction.REQUEST || !ApiNames.TRANSACTIONAL.contains(api)) {
            throw id.error("only requests of " + ApiNames.TRANSACTIONAL + " contain a transactional id");
        }
        return id.text();
    }

    private static String partition(YamlValue name, String api, ClusterNames names) {
        if (!ApiNames.supportsPartitionFilter(ApiNames.api(api).orElseThrow())) {
            throw name.error("partitions can be matched only in Fetch and Produce frames, not in " + api);
        }
        return names.partition(name);
    }

    /** Returns the settings to write. The topic id is omitted, because it differs in every cluster. */
    static Map<String, Object> settings(FrameEffect onFrames, Direction direction) {
        FrameEffect.FrameFilter filter = onFrames.filter();
        Optional<FrameEffect> delay =
                Optional.of(onFrames).filter(any -> onFrames.action() == FrameEffect.Action.DELAY);
        boolean isError = onFrames.action() == FrameEffect.Action.ERROR;
        return YamlMapping.of(
                "message", isError ? Optional.empty() : direction,
                "api", filter.api(),
                "nth", filter.nth(),
                "count", filter.count() == 0 ? "all" : filter.count(),
                "percent", YamlMapping.unless(100, filter.percent()),
                "client-id", YamlMapping.unless("", filter.clientId()),
                "transactional-id", YamlMapping.unless("", filter.transactionalId()),
                "partition", YamlMapping.unless("", filter.partition()),
                "latency", delay.map(FrameEffect::latency),
                "jitter", delay.map(FrameEffect::jitter).filter(jitter -> !jitter.isZero()),
                "code", isError ? onFrames.error() : Optional.empty());
    }
}
