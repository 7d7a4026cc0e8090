package io.sunder.extension.assess.input;

import io.sunder.harness.broker.KafkaDefinitions;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A name of an application that ends in a setting of a client or a {@link Risk}, in any spelling. For example, {@code
 * Kafka__Producer__MessageTimeoutMs} has the prefix {@code kafka.producer} and means {@code delivery.timeout.ms}.
 *
 * @param prefix the words before the setting, in lower case and separated by dots
 * @param spelling the name that the library or framework documents
 * @param setting the name in the Java client, or else the spelling
 */
record SettingName(String prefix, String spelling, String setting) {

    static final String STREAMS_GUARANTEE = "processing.guarantee";

    /** Names that only librdkafka has, with those of the Java client. See its CONFIGURATION.md. */
    private static final Map<String, String> OF_LIBRDKAFKA = aliases("""
            request.required.acks=acks message.timeout.ms=delivery.timeout.ms message.send.max.retries=retries
            queue.buffering.max.ms=linger.ms max.in.flight=max.in.flight.requests.per.connection
            compression.codec=compression.type metadata.broker.list=bootstrap.servers
            fetch.wait.max.ms=fetch.max.wait.ms fetch.message.max.bytes=max.partition.fetch.bytes
            auto.commit.enable=enable.auto.commit topic.metadata.refresh.interval.ms=metadata.max.age.ms
            queue.buffering.max.messages queue.buffering.max.kbytes batch.num.messages enable.gapless.guarantee
            enable.auto.offset.store enable.partition.eof queued.min.messages queued.max.messages.kbytes
            socket.timeout.ms socket.keepalive.enable socket.nagle.disable statistics.interval.ms api.version.request
            sasl.mechanisms sasl.username ssl.ca.location ssl.certificate.location""");

    /** The names in Spring Boot's KafkaProperties, and usual abbreviations. */
    private static final Map<String, String> OF_FRAMEWORKS = aliases("""
            auto.commit.interval=auto.commit.interval.ms fetch.max.wait=fetch.max.wait.ms fetch.min.size=fetch.min.bytes
            heartbeat.interval=heartbeat.interval.ms max.poll.interval=max.poll.interval.ms
            transaction.id.prefix=transactional.id delivery.timeout=delivery.timeout.ms offset.reset=auto.offset.reset
            idempotence=enable.idempotence idempotent=enable.idempotence min.isr=min.insync.replicas
            replicas=replication.factor
            unclean.leader.election=unclean.leader.election.enable processing.guarantee""");

    private static final Map<String, String> SPELLING_BY_LETTERS = new HashMap<>();

    static {
        Stream.of(
                        OF_LIBRDKAFKA.keySet(),
                        OF_FRAMEWORKS.keySet(),
                        KafkaDefinitions.PRODUCER.names(),
                        KafkaDefinitions.CONSUMER.names(),
                        Stream.of(Risk.values()).map(risk -> risk.setting).toList())
                .forEach(names -> names.forEach(name -> SPELLING_BY_LETTERS.put(name.replace(".", ""), name)));
    }

    private static final Pattern WORD_BREAK = Pattern.compile("[^A-Za-z0-9]+|(?<=[a-z])(?=[A-Z])");

    private static final Pattern OF_CLIENT = Pattern.compile(
            "(.*\\.)?(kafka|producer|consumer|outgoing\\.\\w+)(\\.(config|configuration|properties|props|override))?");

    /** Tools whose clients and topics hold none of the user's records. */
    private static final Pattern OF_TOOL =
            Pattern.compile("(?i)ksql|schema.?registry|kafkastore|control.center|cruise.control|metrics?.reporter"
                    + "|(kafka|jmx|lag).exporter|confluent.monitoring|kafka.ui|kafdrop|akhq|conduktor");

    private static final Pattern OF_INTERNAL_TOPIC =
            Pattern.compile("\\b(confluent|schema\\.history|errors\\.deadletterqueue|transaction\\.state\\.log)\\b"
                    + "|\\b((config|offset|status)\\.storage|(heartbeats|checkpoints|syncs|offsets|metrics)\\.topic)$");

    private static final int MAX_LENGTH = 300;

    private static Map<String, String> aliases(String table) {
        Map<String, String> aliases = new HashMap<>();
        Stream.of(table.split("\\s+"))
                .map(entry -> entry.split("=", 2))
                .forEach(names -> aliases.put(names[0], names[names.length - 1]));
        return Map.copyOf(aliases);
    }

    /** Finds the longest setting at the end of a property, a variable or an option. */
    static Optional<SettingName> of(String name) {
        List<String> words = WORD_BREAK
                .splitAsStream(name.length() > MAX_LENGTH ? "" : name.replaceFirst("^-D", ""))
                .filter(word -> !word.isEmpty())
                .map(word -> word.toLowerCase(Locale.ROOT))
                .toList();
        for (int i = 0; i < words.size(); i++) {
            String spelling = SPELLING_BY_LETTERS.get(String.join("", words.subList(i, words.size())));
            if (spelling != null) {
                String setting = OF_LIBRDKAFKA.getOrDefault(spelling, OF_FRAMEWORKS.getOrDefault(spelling, spelling));
                return Optional.of(new SettingName(String.join(".", words.subList(0, i)), spelling, setting));
            }
        }
        return Optional.empty();
    }

    /** Returns whether a prefix or the name of an image is that of a user interface, an exporter or a similar tool. */
    static boolean isOfTool(String name) {
        return OF_TOOL.matcher(name).find();
    }

    boolean isOfLibrdkafka() {
        return OF_LIBRDKAFKA.containsKey(spelling);
    }

    /**
     * Returns whether the name is a setting of Kafka that affects whether the user's records can be lost. Other
     * programs have retries and replication factors too, so these count only with a prefix that refers to Kafka.
     *
     * @param aboutKafka whether the text around the name speaks of Kafka
     */
    boolean isDecisive(boolean aboutKafka) {
        Optional<Risk> risk = Risk.of(setting);
        if (risk.filter(Risk::isOfTopics).isPresent()) {
            return !OF_INTERNAL_TOPIC.matcher(prefix).find()
                    && (!spelling.equals("replicas") || prefix.contains("topic"))
                    && (risk.get() != Risk.REPLICATION
                            || prefix.matches(aboutKafka ? "|default|.*(kafka|topic).*" : ".*(kafka|topic).*"));
        }
        boolean distinctive = setting.equals(Risk.ACKS.setting)
                || (aboutKafka && spelling.equals(setting) && !setting.equals(Risk.RETRIES.setting));
        return (risk.isPresent()
                        || setting.equals(DeclaredClient.TRANSACTIONAL_ID)
                        || setting.equals(STREAMS_GUARANTEE))
                && (distinctive || OF_CLIENT.matcher(prefix).matches());
    }
}
