package io.sunder.harness.fault.link;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.NameSyntax;
import io.sunder.harness.io.yaml.ChoiceSyntax;
import io.sunder.harness.io.yaml.ConditionalSyntax;
import io.sunder.harness.io.yaml.KeySyntax;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.NamedSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.Syntax;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.harness.link.Direction;
import io.sunder.harness.link.FrameEffect;
import io.sunder.harness.link.LinkEffect;
import io.sunder.harness.proxy.frame.ApiNames;
import io.sunder.harness.proxy.frame.InjectedError;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Parses and writes effects on selected Kafka frames: {@code hold}, {@code drop}, {@code close}, {@code error}, and
 * {@code delay} with an {@code api}.
 */
final class FrameEffects {
    /** The keys that select the links, and the frames on them. */
    private static final MappingSyntax FRAMES = MappingSyntax.of(LinkFault.LINKS.keys())
            .exactlyOne("link", "from", "links")
            .and(List.of(
                    key(
                                    "api",
                                    new NamedSyntax("api", ScalarSyntax.oneOf(ApiNames::all, FrameEffects::api)),
                                    "The Kafka API of the frames.")
                            .required(),
                    key("nth", ScalarSyntax.integer(1, Long.MAX_VALUE), "The first matching frame that is affected.")
                            .orElse(1),
                    key(
                                    "count",
                                    ChoiceSyntax.keywordOr(List.of("all"), ScalarSyntax.integer(1, Long.MAX_VALUE)),
                                    "How many frames are affected.")
                            .orElse(1),
                    key("percent", ScalarSyntax.integer(1, 100), "The share of the matching frames that is affected.")
                            .orElse(100),
                    key("client-id", ScalarSyntax.TEXT, "Matches only the frames of this client."),
                    key("partition", NameSyntax.PARTITION, "Matches only Fetch or Produce frames of this partition."),
                    key("transactional-id", ScalarSyntax.TEXT, "Matches only requests with this transactional id.")));

    private static final KeySyntax MESSAGE = key(
                    "message",
                    ScalarSyntax.keywords(List.of("request", "response"), "is not a message type"),
                    "Whether requests or responses are affected.")
            .required()
            .withSynonyms("direction");

    private static final KeySyntax CODE = key(
                    "code",
                    ScalarSyntax.oneOf(InjectedError::names, YamlValue::text),
                    "The error, such as NOT_LEADER_OR_FOLLOWER.")
            .required()
            .withSynonyms("error");

    static final List<FaultKind> KINDS = List.of(
            kind(
                    FrameEffect.Action.HOLD,
                    "held back",
                    "holds chosen requests or responses: api, message, nth, count, percent, client-id, transactional-id, partition",
                    "{from: leader(orders-0), to: controller, api: AlterPartition, message: request}"),
            kind(
                    FrameEffect.Action.DROP,
                    "dropped",
                    "discards a chosen request or response, and what follows on its connection",
                    "{link: 2-to-1, api: Fetch, message: response, nth: 2, count: all, partition: orders-0}"),
            kind(
                    FrameEffect.Action.CLOSE,
                    "lost with their connections",
                    "closes the connection instead of delivering a chosen request or response",
                    "{link: client-to-1, api: Produce, message: request, count: 7, client-id: me}"),
            kind(
                    FrameEffect.Action.ERROR,
                    "rejected with {code}",
                    "responds to chosen requests with an error, instead of the broker: api, code, nth, count",
                    "{from: client, to: txn-coordinator(pay), api: EndTxn, code: INVALID_TXN_STATE, count: 3}"));

    private FrameEffects() {}

    private static FaultKind kind(FrameEffect.Action action, String participle, String description, String example) {
        FaultKind kind = FaultKind.of(
                        YamlValue.keyword(action),
                        description,
                        example,
                        FRAMES.and(List.of(action == FrameEffect.Action.ERROR ? CODE : MESSAGE)),
                        (entries, names) -> read(action, entries, names))
                .worded(LinkWording.of(participle));
        return action == FrameEffect.Action.HOLD ? kind.excludedFromRandom("the frames must be specified") : kind;
    }

    /** Extends the kind that delays bytes, so that it delays frames if its value has the key {@code api}. */
    static FaultKind delay(FaultKind ofBytes, List<KeySyntax> settings) {
        MappingSyntax ofFrames = FRAMES.and(List.of(MESSAGE)).and(settings);
        Syntax either = new ConditionalSyntax(
                "api", Optional.empty(), ofFrames, ofBytes.key().syntax());
        return FaultKind.of(
                        key(ofBytes.name(), either, ofBytes.description()),
                        ofBytes.example(),
                        (value, names) -> value.isMap() && value.map().containsKey("api")
                                ? read(FrameEffect.Action.DELAY, ofFrames.entries(value), names)
                                : ofBytes.reader().read(value, names))
                .worded(ofBytes.wording());
    }

    private static Fault read(FrameEffect.Action action, Entries entries, ClusterNames names) {
        Direction direction =
                action == FrameEffect.Action.ERROR ? Direction.REQUEST : entries.constant("message", Direction.class);
        String api = api(entries.required("api"));
        FrameEffect.FrameFilter filter = new FrameEffect.FrameFilter(
                api,
                entries.number("nth"),
                entries.required("count").is("all") ? 0 : entries.number("count"),
                entries.text("client-id", ""),
                entries.find("partition")
                        .map(name -> partition(name, api, names))
                        .orElse(""),
                entries.find("transactional-id")
                        .map(id -> transactionalId(id, api, direction))
                        .orElse(""),
                entries.integer("percent"));
        LinkEffect effect = switch (action) {
            case ERROR -> errorResponse(filter, entries.required("code"));
            case DELAY -> FrameEffect.delay(filter, LinkEffects.delay(entries));
            default -> new FrameEffect(action, filter, Duration.ZERO);
        };
        return new LinkFault(effect, direction, LinkFault.links(entries, names));
    }

    private static LinkEffect errorResponse(FrameEffect.FrameFilter filter, YamlValue code) {
        try {
            return FrameEffect.errorResponse(filter, code.text());
        } catch (IllegalArgumentException e) {
            throw code.error(String.valueOf(e.getMessage()));
        }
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
