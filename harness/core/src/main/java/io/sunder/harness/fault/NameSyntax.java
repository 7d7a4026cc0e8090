package io.sunder.harness.fault;

import io.sunder.harness.fault.Selector.ClusterRole;
import io.sunder.harness.fault.Selector.CoordinatorRole;
import io.sunder.harness.fault.Selector.PartitionRole;
import io.sunder.harness.io.yaml.ChoiceSyntax;
import io.sunder.harness.io.yaml.NamedSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.Syntax;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.histories.history.ClientGroupNames;
import io.sunder.histories.history.LinkNames;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The syntax of the names in faults and triggers. Whether a name exists depends on the scenario, so {@link
 * ClusterNames#resolvers} checks it.
 */
public final class NameSyntax {
    /** The end of a link that stands for all clients. */
    public static final String CLIENTS = "client";

    /** A name of a scenario's {@code nodes}. */
    static final String NAME = "[A-Za-z][A-Za-z0-9_-]*";

    private static final String ID = "(?:broker-|controller-)?[0-9]+";
    private static final String INSTANCE =
            InstanceSelector.KEYWORD + "\\((?:[0-9]+|" + InstanceSelector.PROGRAM_NAME + ")\\)";
    static final String CLIENT_GROUP = "client-group\\((" + ClientGroupNames.NAME + ")\\)";

    private static final String PARTITION_NAME = "[A-Za-z0-9._-]+-[0-9]+";
    private static final String SELECTOR = "(?:not\\()*(?:" + ID + "|" + NAME
            + "|(?:" + keywords(Stream.of(PartitionRole.values()).map(YamlValue::keyword)) + ")\\(" + PARTITION_NAME
            + "\\)|(?:" + keywords(Stream.of(CoordinatorRole.values()).map(CoordinatorRole::keyword))
            + "|rack|service|event)\\([^()]+\\)|"
            + keywords(Stream.of(ClusterRole.values()).map(YamlValue::keyword)) + ")\\)*";

    /** One node, by its id, its name or its role. */
    public static final NamedSyntax NODE =
            new NamedSyntax("node", idOr(SELECTOR, "a node").examples(examples()));

    /** One node or a list of nodes. */
    public static final Syntax NODES = new NamedSyntax("nodes", ChoiceSyntax.oneOrList(NODE));

    /** One node, or one instance of the application. */
    static final NamedSyntax NODE_OR_INSTANCE = new NamedSyntax(
            "node-or-instance",
            idOr(SELECTOR + "|" + INSTANCE, "a node").examples(examples("instance(1)", "instance(any)")));

    /** One or more nodes, or one or more instances. */
    public static final Syntax NODES_OR_INSTANCES =
            new NamedSyntax("nodes-or-instances", ChoiceSyntax.oneOrList(NODE_OR_INSTANCE));

    /** One of the workload's client groups. */
    static final NamedSyntax ONE_CLIENT_GROUP = new NamedSyntax(
            "client-group", ScalarSyntax.matching(CLIENT_GROUP, YamlValue::text).examples(clientGroup("east")));

    /** The side that opens connections: all clients, client groups, nodes or instances. */
    public static final Syntax SOURCES = ChoiceSyntax.keywordOr(
            List.of(CLIENTS),
            new ChoiceSyntax(
                    value -> value.oneOrList().stream().anyMatch(NameSyntax::isClientGroup),
                    ChoiceSyntax.oneOrList(ONE_CLIENT_GROUP),
                    NODES_OR_INSTANCES));

    /** The nodes and client groups on one side of a network partition. */
    public static final Syntax SIDE = new NamedSyntax(
            "side", ChoiceSyntax.oneOrList(new ChoiceSyntax(NameSyntax::isClientGroup, ONE_CLIENT_GROUP, NODE)));

    /** The sender or receiver of a message: a node that is given by its id or its name, or an instance. */
    public static final NamedSyntax MESSAGE_END =
            new NamedSyntax("message-end", idOr(ID + "|" + NAME + "|" + INSTANCE, "the id of a node"));

    /** A node that is given by its id or by a name of the scenario's {@code nodes}, and not by a role. */
    public static final NamedSyntax NODE_ID = new NamedSyntax("node-id", idOr(ID + "|" + NAME, "the id of a node"));

    /** A broker that is given by its id or its name. */
    public static final NamedSyntax BROKER_ID =
            new NamedSyntax("broker-id", idOr("(?:broker-)?[0-9]+", "the id of a broker"));

    /** A broker that is given by its id, or by a name of the scenario's {@code nodes}. */
    public static final NamedSyntax BROKER = new NamedSyntax("broker", idOr("[0-9]+|" + NAME, "a broker"));

    /** The connections that one node, or the clients, open to another node. */
    public static final NamedSyntax LINK = new NamedSyntax(
            "link",
            ScalarSyntax.matching(
                            "(?:client|" + CLIENT_GROUP + "|" + INSTANCE + "|" + SELECTOR + ") *(?:" + LinkNames.TO
                                    + "|>) *(?:" + SELECTOR + "|[a-z][a-z0-9_-]*)",
                            YamlValue::text)
                    .examples("2-to-1", "client-to-1", "follower(orders-0)-to-leader(orders-0)"));

    /** A partition of the scenario's topics. */
    public static final NamedSyntax PARTITION = new NamedSyntax(
            "partition", ScalarSyntax.matching(PARTITION_NAME, YamlValue::text).examples("orders-0"));

    /** A partition of the scenario's topics, or of an internal topic that the workload uses. */
    public static final NamedSyntax OBSERVED_PARTITION = new NamedSyntax(
            "observed-partition",
            ScalarSyntax.matching(PARTITION_NAME, YamlValue::text)
                    .examples("orders-0", "__consumer_offsets-0", "__transaction_state-0"));

    private NameSyntax() {}

    /** Returns how faults refer to a client group. */
    public static String clientGroup(String name) {
        return "client-group(" + name + ")";
    }

    static boolean isClientGroup(YamlValue value) {
        return !value.isMap() && !value.isList() && value.text().trim().startsWith("client-group(");
    }

    /** A pattern applies only to strings, so the schema also accepts a plain id. */
    private static ScalarSyntax idOr(String regex, String expected) {
        return new ScalarSyntax(
                value -> {
                    if (value.isMap() || value.isList()) {
                        throw value.error(expected + " such as 2 or broker-2 was expected, not a "
                                + (value.isMap() ? "mapping" : "list"));
                    }
                },
                schema -> schema.put("pattern", "^(?:" + regex + ")$")
                        .put("minimum", 1)
                        .putArray("type")
                        .add("integer")
                        .add("string"));
    }

    private static String keywords(Stream<String> keywords) {
        return keywords.collect(Collectors.joining("|"));
    }

    private static String[] examples(String... more) {
        return Stream.of(
                        Stream.of(PartitionRole.values()).map(role -> YamlValue.keyword(role) + "(orders-0)"),
                        Stream.of(ClusterRole.values()).map(YamlValue::keyword),
                        Stream.of("broker-1", "coordinator(sunder)", "txn-coordinator(sunder-transactor-0)"),
                        Stream.of(more))
                .flatMap(Function.identity())
                .toArray(String[]::new);
    }
}
