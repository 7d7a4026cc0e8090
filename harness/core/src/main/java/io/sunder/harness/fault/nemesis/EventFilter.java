package io.sunder.harness.fault.nemesis;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.broker.Node;
import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.NameSyntax;
import io.sunder.harness.fault.NamedSelector;
import io.sunder.harness.fault.Roles;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.io.yaml.KeySyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.harness.link.trace.TraceRecorder;
import io.sunder.histories.history.InstanceNames;
import io.sunder.histories.history.Suggestion;
import io.sunder.histories.trace.ProtocolEvent;
import io.sunder.histories.trace.ProtocolEvent.Kind;
import io.sunder.histories.trace.ProtocolEvent.Role;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ApiMessageType.ListenerType;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Selects protocol events. An empty text, or an absent role, matches every event.
 *
 * @param nodes the required node or instance of each role
 * @param names the roles whose nodes have names, which {@link #withIds} replaces before any event is matched
 */
public record EventFilter(
        Kind kind,
        String api,
        String error,
        String partition,
        Map<Role, Integer> nodes,
        Map<Role, NamedSelector> names) {
    static final List<KeySyntax> KEYS = List.of(
            key("is", ScalarSyntax.constants(Kind.class, "is not a protocol event"), "The type of event.")
                    .required()
                    .withSynonyms("type", "kind"),
            key(
                    "api",
                    ScalarSyntax.oneOf(TraceRecorder::recordedApis, EventFilter::api),
                    "The API of a request or response."),
            key("error", ScalarSyntax.TEXT, "The error of a response or of its partition, or NONE."),
            key("partition", NameSyntax.OBSERVED_PARTITION, "A partition that the event concerns."),
            key("sender", NameSyntax.MESSAGE_END, "The node or instance that sends the message.")
                    .withSynonyms("from"),
            key("receiver", NameSyntax.MESSAGE_END, "The node or instance that receives the message.")
                    .withSynonyms("to"),
            key("leader", NameSyntax.BROKER, "The leader of the partition."),
            key("broker", NameSyntax.BROKER, "The broker that the event is about.")
                    .withSynonyms("replica", "follower"));

    /** The APIs that both clients and brokers send to brokers. */
    private static final Set<ApiKeys> SHARED_APIS =
            Set.of(ApiKeys.FETCH, ApiKeys.OFFSET_FOR_LEADER_EPOCH, ApiKeys.LIST_OFFSETS, ApiKeys.ADD_PARTITIONS_TO_TXN);

    public EventFilter {
        nodes = Map.copyOf(nodes);
        names = Map.copyOf(names);
    }

    /** Returns a copy with ids in place of the names, or empty unless each name has exactly one node. */
    Optional<EventFilter> withIds(Roles roles) {
        Map<Role, Integer> all = new EnumMap<>(Role.class);
        all.putAll(nodes);
        for (Role role : Role.values()) {
            if (names.containsKey(role)) {
                List<Integer> ids = roles.nodesOf(names.get(role));
                if (ids.size() != 1) {
                    return Optional.empty();
                }
                all.put(role, ids.get(0));
            }
        }
        return Optional.of(new EventFilter(kind, api, error, partition, all, Map.of()));
    }

    /** Returns a filter for all events of a kind. */
    public static EventFilter of(Kind kind) {
        return new EventFilter(kind, "", "", "", Map.of(), Map.of());
    }

    public static EventFilter request(String api) {
        return new EventFilter(Kind.REQUEST, api, "", "", Map.of(), Map.of());
    }

    public static EventFilter response(String api, String error) {
        return new EventFilter(Kind.RESPONSE, api, error, "", Map.of(), Map.of());
    }

    /**
     * Returns whether the events can occur only on links that TLS hides from the trace. Instances are not considered.
     */
    public boolean isHiddenByTls(boolean ofClients, boolean ofBrokers) {
        Optional<ApiKeys> key = Stream.of(ApiKeys.values())
                .filter(each -> each.name.equals(api))
                .findFirst();
        boolean toController = nodes.values().stream().anyMatch(id -> id >= Node.FIRST_CONTROLLER)
                || key.filter(each -> each != ApiKeys.FETCH && each.inScope(ListenerType.CONTROLLER))
                        .isPresent();
        if (kind.needsMetadata() || toController) {
            return false;
        }
        boolean fromClient = key.filter(each -> !each.clusterAction && !SHARED_APIS.contains(each))
                .isPresent();
        return fromClient ? ofClients : ofBrokers;
    }

    public EventFilter on(String newPartition) {
        return new EventFilter(kind, api, error, newPartition, nodes, names);
    }

    public EventFilter with(Role role, int node) {
        Map<Role, Integer> more = new EnumMap<>(Role.class);
        more.putAll(nodes);
        more.put(role, node);
        return new EventFilter(kind, api, error, partition, more, names);
    }

    /** Reads the {@link #KEYS}, and refuses those that no event of the kind can match. */
    static EventFilter read(Entries entries, ClusterNames names) {
        Kind kind = entries.constant("is", Kind.class);
        requireApplicable(entries, "api", kind == Kind.REQUEST || kind == Kind.RESPONSE);
        requireApplicable(entries, "error", kind == Kind.RESPONSE);
        requireApplicable(entries, "partition", kind.isMessage() || kind.roles().contains(Role.LEADER));
        Map<Role, Integer> nodes = new EnumMap<>(Role.class);
        Map<Role, NamedSelector> named = new EnumMap<>(Role.class);
        for (Role role : Role.values()) {
            requireApplicable(entries, YamlValue.keyword(role), kind.roles().contains(role));
            entries.find(YamlValue.keyword(role))
                    .ifPresent(node -> names.name(node)
                            .ifPresentOrElse(
                                    name -> named.put(role, name), () -> nodes.put(role, names.messageEnd(node))));
        }
        Role client = kind == Kind.REQUEST ? Role.SENDER : Role.RECEIVER;
        nodes.forEach((role, id) -> {
            if (InstanceNames.isInstance(id)
                    && (role != client
                            || !EnumSet.of(Kind.REQUEST, Kind.RESPONSE).contains(kind))) {
                throw entries.required(YamlValue.keyword(role))
                        .error("an instance is only the 'sender' of a request or the 'receiver' of a response");
            }
        });
        return new EventFilter(
                kind,
                entries.find("api").map(EventFilter::api).orElse(""),
                entries.find("error").map(EventFilter::error).orElse(""),
                entries.find("partition").map(names::observedPartition).orElse(""),
                nodes,
                named);
    }

    private static void requireApplicable(Entries entries, String key, boolean applicable) {
        if (entries.has(key) && !applicable) {
            throw entries.required(key).error("does not apply to the event '" + entries.text("is") + "'");
        }
    }

    private static String api(YamlValue value) {
        List<String> recorded = TraceRecorder.recordedApis();
        return recorded.stream()
                .filter(value.text()::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(() -> value.error("the protocol trace has no API '" + value.text() + "'; "
                        + Suggestion.orAll(value.text(), recorded)));
    }

    private static String error(YamlValue value) {
        List<String> known = Stream.of(Errors.values()).map(Errors::name).toList();
        if (!known.contains(value.text())) {
            throw value.error("Kafka has no error '" + value.text() + "'; did you mean '"
                    + Suggestion.nearest(value.text(), known).orElse(Errors.NOT_LEADER_OR_FOLLOWER.name()) + "'?");
        }
        return value.text();
    }

    /** Returns the first of the events that matches. */
    Optional<ProtocolEvent> firstIn(List<ProtocolEvent> events) {
        return events.stream().filter(this::matches).findFirst();
    }

    private boolean matches(ProtocolEvent event) {
        return event.kind() == kind
                && (api.isEmpty() || api.equals(event.api()))
                && (error.isEmpty() || error.equals(event.error()))
                && (partition.isEmpty() || partition.equals(event.partition()))
                && nodes.keySet().stream().allMatch(role -> hasRole(event, role));
    }

    private boolean hasRole(ProtocolEvent event, Role role) {
        int required = nodes.getOrDefault(role, -1);
        int actual = event.nodes().getOrDefault(role, -1);
        return required == actual || (required == InstanceNames.ANY_ID && InstanceNames.isInstance(actual));
    }

    /** Returns the id of the instance that must have a role, or of any instance; empty if a node may have the role. */
    Optional<Integer> instance(Role role) {
        return Optional.ofNullable(nodes.get(role)).filter(InstanceNames::isInstance);
    }

    /** Returns whether a request, or a response, of an API can match. */
    boolean canMatch(String messageApi, boolean request) {
        return switch (kind) {
            case REQUEST, RESPONSE -> request == (kind == Kind.REQUEST) && (api.isEmpty() || api.equals(messageApi));
            case TRUNCATION -> !request && messageApi.equals(ApiKeys.FETCH.name);
            case ISR_SHRINK_REQUEST, ISR_EXPAND_REQUEST -> request && messageApi.equals(ApiKeys.ALTER_PARTITION.name);
            default -> false;
        };
    }

    /** Returns the entries as {@link #read} reads them, as a mutable mapping. */
    Map<String, Object> yaml() {
        Map<String, Object> entries = YamlMapping.of(
                "is", kind.keyword(),
                "api", YamlMapping.unless("", api),
                "error", YamlMapping.unless("", error),
                "partition", YamlMapping.unless("", partition));
        Stream.of(Role.values())
                .filter(nodes::containsKey)
                .forEach(role -> entries.put(
                        YamlValue.keyword(role),
                        Selector.of(List.of(nodes.get(role))).yaml()));
        new TreeMap<>(names).forEach((role, name) -> entries.put(YamlValue.keyword(role), name.yaml()));
        return entries;
    }

    @Override
    public String toString() {
        return yaml().entrySet().stream()
                .map(entry -> entry.getKey() + ": " + entry.getValue())
                .collect(Collectors.joining(", ", "{", "}"));
    }
}
