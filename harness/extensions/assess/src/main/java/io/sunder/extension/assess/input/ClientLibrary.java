package io.sunder.extension.assess.input;

import io.sunder.harness.broker.KafkaDefinitions;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What reads a group of client settings. The tested client is the Java client, with the defaults of this library. */
enum ClientLibrary {
    JAVA,
    SPRING,
    LIBRDKAFKA,
    /** An application or a framework that passes the settings on under a prefix of its own. */
    OTHER;

    private static final Map<String, String> LIBRDKAFKA_VALUES = Map.of(
            "acks=none", "0",
            "acks=leader", "1",
            "auto.offset.reset=smallest", "earliest",
            "auto.offset.reset=beginning", "earliest",
            "auto.offset.reset=largest", "latest",
            "auto.offset.reset=end", "latest",
            "auto.offset.reset=error", "none");

    /** In milliseconds and bytes, as Spring Boot converts them. */
    private static final Map<String, Long> UNITS = Map.of(
            "ms",
            1L,
            "s",
            1_000L,
            "m",
            60_000L,
            "h",
            3_600_000L,
            "b",
            1L,
            "kb",
            1L << 10,
            "mb",
            1L << 20,
            "gb",
            1L << 30);

    private static final Pattern QUANTITY = Pattern.compile("(\\d{1,9})\\s?([a-z]{1,2})");
    private static final String REQUEST_TIMEOUT = "request.timeout.ms";

    static boolean isValueOfLibrdkafka(String setting, String value) {
        return LIBRDKAFKA_VALUES.containsKey(setting + "=" + value.toLowerCase(Locale.ROOT));
    }

    /** Returns a value in the notation of the Java client: without a unit, and with its keywords. */
    String translate(String setting, String value) {
        String word = value.toLowerCase(Locale.ROOT);
        Matcher quantity = QUANTITY.matcher(word);
        if (this == JAVA || setting.matches(".*\\.(id|rack|class|strategy|assignor)")) {
            return value;
        } else if (quantity.matches() && UNITS.containsKey(quantity.group(2))) {
            return Long.toString(Long.parseLong(quantity.group(1)) * UNITS.get(quantity.group(2)));
        } else if (word.matches("pt(\\d{1,6}[hms])")) {
            return Long.toString(Duration.parse(word).toMillis());
        } else if (setting.equals("linger.ms") && word.matches("\\d+\\.\\d+")) {
            return word.substring(0, word.indexOf('.'));
        } else if (this == LIBRDKAFKA && setting.equals(Risk.DELIVERY_TIMEOUT.setting) && word.equals("0")) {
            return Integer.toString(Integer.MAX_VALUE);
        }
        return LIBRDKAFKA_VALUES.getOrDefault(setting + "=" + word, word.replaceFirst("^read[-_]?", "read_"));
    }

    /** Adds the defaults in which this library's producer differs from the Java client's, at the place of a setting. */
    void completeProducer(Map<String, DeclaredSetting> settings, DeclaredSetting at, boolean transactional) {
        if (this != LIBRDKAFKA) {
            return;
        }
        settings.putIfAbsent(Risk.IDEMPOTENCE.setting, at.withValue(Boolean.toString(transactional)));
        if (!Boolean.parseBoolean(
                Objects.requireNonNull(settings.get(Risk.IDEMPOTENCE.setting)).value())) {
            settings.putIfAbsent("max.in.flight.requests.per.connection", at.withValue("1000000"));
        }
        DeclaredSetting delivery = settings.computeIfAbsent(
                Risk.DELIVERY_TIMEOUT.setting,
                name -> at.withValue(
                        transactional ? Long.toString(number(settings, "transaction.timeout.ms")) : "300000"));
        // Unlike the Java client, librdkafka lets a record expire before its first request does.
        long available = number(settings, Risk.DELIVERY_TIMEOUT.setting) - number(settings, "linger.ms");
        if (available < number(settings, REQUEST_TIMEOUT)) {
            settings.put(REQUEST_TIMEOUT, delivery.withValue(Long.toString(available)));
        }
    }

    /** Adds this library's defaults for resets, commits and isolation, at the place of a setting. */
    void completeConsumer(Map<String, DeclaredSetting> settings, DeclaredSetting at) {
        if (this != OTHER) {
            settings.putIfAbsent(Risk.OFFSET_RESET.setting, at.withValue("latest"));
            settings.putIfAbsent(Risk.AUTO_COMMIT.setting, at.withValue(Boolean.toString(this != SPRING)));
        }
        if (this == LIBRDKAFKA) {
            settings.putIfAbsent("isolation.level", at.withValue("read_committed"));
        }
    }

    private static long number(Map<String, DeclaredSetting> producer, String name) {
        DeclaredSetting stated = producer.get(name);
        return stated == null
                ? Long.parseLong(KafkaDefinitions.PRODUCER.defaultOf(name).orElseThrow())
                : stated.number(name, Integer.MAX_VALUE);
    }
}
