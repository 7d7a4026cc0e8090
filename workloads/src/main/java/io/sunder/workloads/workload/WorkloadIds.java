package io.sunder.workloads.workload;

import io.sunder.histories.history.ClientGroupNames;
import io.sunder.workloads.client.ClientRole;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.CommonClientConfigs;

/**
 * The ids that the clients of a workload will have. It does not know those of an application.
 *
 * @param topic the name of the run's first topic
 */
public record WorkloadIds(WorkloadSettings settings, String topic) {
    /** The placeholder for any positive number at the end of an id. */
    private static final String NUMBER = "N";

    /** Returns the transactional ids. A final {@code -N} stands for any positive number. */
    public List<String> transactionalIds() {
        int transactors = settings.has(TxnWorkload.TRANSACTORS) ? settings.get(TxnWorkload.TRANSACTORS) : 0;
        boolean changing = settings.get(TxnWorkload.COMMITS_PER_ID) > 0;
        return Stream.concat(
                        IntStream.range(0, transactors)
                                .mapToObj(n -> TxnWorkload.name(settings, topic, n))
                                .flatMap(id -> changing ? Stream.of(id, id + "-" + NUMBER) : Stream.of(id)),
                        IntStream.range(0, settings.get(TxnWorkload.OFFSET_COMMITTERS))
                                .mapToObj(OffsetCommitter::transactionalId))
                .toList();
    }

    /** Returns the client ids. A final {@code -N} stands for any positive number, since clients are replaced. */
    public List<String> clientIds() {
        return Stream.of(ClientRole.values())
                .filter(this::has)
                .flatMap(role -> configurations(role)
                        .map(properties -> Optional.ofNullable(
                                        settings.get(properties).get(CommonClientConfigs.CLIENT_ID_CONFIG))
                                .orElse(role.idPrefix() + NUMBER)))
                .flatMap(id -> Stream.concat(
                                Stream.of(""),
                                settings.get(Workload.CLIENT_GROUPS).names().stream()
                                        .map(ClientGroupNames::idSuffix))
                        .map(id::concat))
                .distinct()
                .toList();
    }

    private boolean has(ClientRole role) {
        return switch (role) {
            case PRODUCER -> settings.get(Workload.PRODUCERS) > 0;
            case TRANSACTOR -> settings.has(TxnWorkload.TRANSACTORS);
            case ABORTER -> settings.application().isPresent();
            case COMMITTER -> settings.get(TxnWorkload.OFFSET_COMMITTERS) > 0;
            case CONSUMER, MEMBER, SHARER ->
                settings.get(Workload.CONSUMERS) > 0 && role == settings.kind().consumerRole();
            case END_OFFSETS -> settings.get(Workload.END_OFFSET_READERS) > 0;
            case FINAL -> true;
        };
    }

    private static Stream<Setting<Map<String, String>>> configurations(ClientRole role) {
        return switch (role) {
            case PRODUCER, ABORTER -> Stream.of(Workload.PRODUCER);
            case TRANSACTOR, COMMITTER -> Stream.of(Workload.PRODUCER, Workload.CONSUMER);
            case CONSUMER, MEMBER, SHARER, END_OFFSETS, FINAL -> Stream.of(Workload.CONSUMER);
        };
    }

    /** Returns whether an id is among those that {@link #transactionalIds} or {@link #clientIds} has returned. */
    public static boolean includes(List<String> planned, String id) {
        String numbered = id.replaceFirst("-[1-9]\\d*(?=@|$)", "-" + NUMBER);
        return !id.matches(".*-" + NUMBER + "(@.*)?") && (planned.contains(id) || planned.contains(numbered));
    }
}
