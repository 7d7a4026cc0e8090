package io.sunder.extension.assess.input;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How an image of Kafka turns variables into settings, and which release its tag stands for.
 *
 * @param version such as {@code 3.6} or {@code 4.1.0}; empty if the tag does not tell
 */
record KafkaImage(Vendor vendor, Optional<String> version) {

    private static final Pattern NAME = Pattern.compile("(?:(.*)/)?([^/:@]+)(?::([^@]*))?(?:@.*)?");
    private static final Pattern VERSION = Pattern.compile("v?(\\d{1,2})\\.(\\d{1,2})(\\.\\d{1,2})?(?!\\d).*");

    /** Confluent Platform 7.N contains Kafka 3.N, and 8.N contains 4.N. */
    private static final int CONFLUENT_MAJOR_OFFSET = 4;

    /** The maker of an image. */
    enum Vendor {
        APACHE,
        BITNAMI,
        CONFLUENT,
        /** Confluent's image of one combined node. */
        CONFLUENT_LOCAL,
        /** It may not be Kafka at all. Its variables are read like those of the others. */
        UNKNOWN
    }

    /** A copy of Bitnami's image under another name is known by its variables. */
    static KafkaImage of(Container container) {
        KafkaImage named = of(container.image().value());
        boolean ofBitnami = container.environment().keySet().stream().anyMatch(name -> name.startsWith("KAFKA_CFG_"));
        return named.vendor == Vendor.UNKNOWN && ofBitnami ? new KafkaImage(Vendor.BITNAMI, Optional.empty()) : named;
    }

    static KafkaImage of(String image) {
        Matcher parts = NAME.matcher(image);
        if (!parts.matches()) {
            return new KafkaImage(Vendor.UNKNOWN, Optional.empty());
        }
        Vendor vendor = vendor(String.valueOf(parts.group(1)), parts.group(2));
        Matcher tag = VERSION.matcher(String.valueOf(parts.group(3)));
        if (vendor == Vendor.UNKNOWN || !tag.matches()) {
            return new KafkaImage(vendor, Optional.empty());
        }
        return new KafkaImage(
                vendor,
                Optional.of(
                        vendor == Vendor.CONFLUENT || vendor == Vendor.CONFLUENT_LOCAL
                                ? Math.max(0, Integer.parseInt(tag.group(1)) - CONFLUENT_MAJOR_OFFSET) + "."
                                        + tag.group(2)
                                : tag.group(1) + "." + tag.group(2) + (tag.group(3) == null ? "" : tag.group(3))));
    }

    private static Vendor vendor(String owner, String name) {
        if (name.matches("cp-kafka|cp-server")) {
            return Vendor.CONFLUENT;
        } else if (name.equals("confluent-local")) {
            return Vendor.CONFLUENT_LOCAL;
        } else if (name.equals("kafka") && owner.contains("bitnami")) {
            return Vendor.BITNAMI;
        }
        return name.matches("kafka(-native)?") && owner.endsWith("apache") ? Vendor.APACHE : Vendor.UNKNOWN;
    }

    /** Returns the setting that a variable stands for, or empty if the image does not pass it on to Kafka. */
    Optional<String> settingOf(String variable) {
        String prefix = vendor == Vendor.BITNAMI ? "KAFKA_CFG_" : "KAFKA_";
        if (!variable.startsWith(prefix)) {
            return Optional.empty();
        }
        String dotted =
                variable.substring(prefix.length()).toLowerCase(Locale.ROOT).replace('_', '.');
        return Optional.of(dotted.replace("...", "-").replace("..", "_"));
    }

    /**
     * Returns what the image sets unless a variable does. Bitnami's edits Kafka's sample file, and Apache's uses that
     * only if no variable configures it.
     */
    Map<String, String> defaults(boolean configured) {
        Map<String, String> defaults = new TreeMap<>();
        if (!configured || vendor == Vendor.CONFLUENT_LOCAL) {
            defaults.put("process.roles", "broker,controller");
        }
        if (!defaults.isEmpty() || vendor == Vendor.BITNAMI) {
            defaults.put("offsets.topic.replication.factor", "1");
            defaults.put("transaction.state.log.replication.factor", "1");
            defaults.put("transaction.state.log.min.isr", "1");
        }
        return defaults;
    }

    /** Returns where the image keeps the data if no setting says so. */
    Optional<String> logDirectory() {
        return switch (vendor) {
            case APACHE -> Optional.of("/tmp/kafka-logs");
            case BITNAMI -> Optional.of("/bitnami/kafka/data");
            case CONFLUENT -> Optional.of("/var/lib/kafka/data");
            case CONFLUENT_LOCAL, UNKNOWN -> Optional.empty();
        };
    }
}
