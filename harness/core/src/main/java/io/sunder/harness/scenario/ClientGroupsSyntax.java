package io.sunder.harness.scenario;

import io.sunder.harness.io.yaml.DictionarySyntax;
import io.sunder.harness.io.yaml.KeySyntax;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.Syntax;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.histories.history.ClientGroupNames;
import io.sunder.workloads.workload.ClientGroups;
import io.sunder.workloads.workload.Setting;
import io.sunder.workloads.workload.Workload;
import io.sunder.workloads.workload.WorkloadSettings;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.clients.CommonClientConfigs;

/** Reads and checks the {@code client-groups} of a workload. */
final class ClientGroupsSyntax {
    private static final int MAX_GROUPS = 16;

    static final Syntax SYNTAX = new DictionarySyntax(
            MappingSyntax.of(WorkloadSettings.clientKinds().stream()
                    .map(kind -> KeySyntax.key(
                            kind.key(),
                            ScalarSyntax.integer(1, 1_000),
                            "How many of the workload's " + kind.key() + " are in the group."))
                    .toList()),
            List::of,
            ClientGroupsSyntax::checkGroup);

    private ClientGroupsSyntax() {}

    private static void checkGroup(YamlValue name, YamlValue sizes) {
        if (!name.text().matches(ClientGroupNames.NAME)) {
            throw name.error("'" + name.text() + "' is not a valid name; up to 40 lower-case letters, digits and"
                    + " hyphens were expected, such as east or site-2");
        } else if (sizes.map().isEmpty()) {
            throw name.error("the group has no client; write, for example, {producers: 1}");
        }
    }

    static ClientGroups read(YamlValue groups) {
        if (groups.map().size() > MAX_GROUPS) {
            throw groups.error("at most " + MAX_GROUPS + " groups were expected");
        }
        SortedMap<String, Map<String, Integer>> sizes = new TreeMap<>();
        groups.map().forEach((name, group) -> {
            Map<String, Integer> byKind = new TreeMap<>();
            group.map().forEach((kind, count) -> byKind.put(kind, count.integer(1, 1_000)));
            sizes.put(name, byKind);
        });
        return new ClientGroups(sizes);
    }

    /** Refuses groups for which the workload has too few clients, or whose clients would not use their links. */
    static void requireClients(WorkloadSettings settings, YamlValue at) {
        ClientGroups groups = settings.get(Workload.CLIENT_GROUPS);
        for (Setting<Integer> kind : WorkloadSettings.clientKinds()) {
            int existing = settings.has(kind) ? settings.get(kind) : 0;
            if (groups.count(kind.key()) > existing) {
                throw at.error("the groups have " + groups.count(kind.key()) + " " + kind.key()
                        + ", but the workload has " + existing);
            }
        }
        for (Setting<Map<String, String>> role : List.of(Workload.PRODUCER, Workload.CONSUMER)) {
            Set<String> set =
                    groups.names().isEmpty() ? Set.of() : settings.get(role).keySet();
            if (set.contains(CommonClientConfigs.CLIENT_ID_CONFIG)) {
                throw at.error("conflicts with 'client.id', because the id of a client names its group");
            } else if (set.contains(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG)) {
                throw at.error("conflicts with 'bootstrap.servers', because clients would bypass their links");
            }
        }
    }
}
