package io.sunder.extension.hunt.template;

import io.sunder.extension.kafka.admin.ConfigFault;
import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.KafkaValues;
import io.sunder.harness.broker.Target;
import io.sunder.harness.fault.random.RandomDraws;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.apache.kafka.common.config.ConfigDef;

/**
 * A setting that can change while Kafka runs: a public setting of topics, or one that {@code DynamicBrokerConfig}
 * accepts for the whole cluster. {@code ChangeableSettingsIT} generates their table from Kafka's releases.
 *
 * @param since the oldest of those releases in which it can change, such as {@code 3.8}
 * @param validValues the description that Kafka's validator gives of itself, such as {@code [1,...]} or {@code [a, b]}
 */
public record ChangeableSetting(Owner owner, String name, String since, ConfigDef.Type type, String validValues) {
    /** One line per setting, with the components of this record separated by tabs. */
    static final String RESOURCE = "changeable-settings.tsv";

    /** All settings, including those that hunts leave out. */
    public static final List<ChangeableSetting> ALL = read();

    private static final Pattern CHOICES = Pattern.compile("\\[(\\w+(, \\w+)+)]");
    private static final Pattern RANGE = Pattern.compile("\\[(-?\\d+),\\.\\.\\.(,(\\d+))?].*");

    /** Kafka's defaults for "no limit" are close to the maximum of their type. */
    private static final long UNLIMITED = 2_000_000_000;

    /** The value that stands in for "no limit". As bytes or as milliseconds, it is more than an episode needs. */
    private static final long WIDE_LIMIT = 1_000_000;

    private static final String UNSAFE_PAIRS = "Some episodes cannot have it, so only a feature sets it.";
    private static final String PREALLOCATION = "Each new segment would take a gibibyte.";
    private static final Map<String, String> LEFT_OUT = Map.of(
            "cleanup.policy", UNSAFE_PAIRS,
            "unclean.leader.election.enable", UNSAFE_PAIRS,
            "follower.fetch.last.tiered.offset.enable", UNSAFE_PAIRS,
            "preallocate", PREALLOCATION,
            "log.preallocate", PREALLOCATION,
            "remote.storage.enable", "Turning it off deletes the remote records.",
            "remote.log.copy.disable", "It must change together with the local retention, as in `suspend-uploads`.",
            "transaction.partition.verification.enable", "Without it, Kafka allows hanging transactions (KIP-890).");

    /** These only rise. A lower one can reject the retry of a written batch ({@code kafka-duplicate-after-split}). */
    private static final Set<String> BATCH_LIMITS = Set.of("max.message.bytes", "message.max.bytes");

    /** What has the setting. */
    public enum Owner {
        BROKER,
        TOPIC
    }

    private static List<ChangeableSetting> read() {
        try (InputStream in = Objects.requireNonNull(ChangeableSetting.class.getResourceAsStream(RESOURCE))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split("\t", -1))
                    .map(row -> new ChangeableSetting(
                            Owner.valueOf(row[0]), row[1], row[2], ConfigDef.Type.valueOf(row[3]), row[4]))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the settings that hunts change on a target. A build of unknown version is taken to have all. */
    static List<ChangeableSetting> drawnOn(Target target, Owner owner) {
        if (!(target instanceof ApacheKafka kafka)) {
            return List.of();
        }
        KafkaValues release = new KafkaValues(kafka);
        return ALL.stream()
                .filter(setting -> setting.owner == owner && !release.isOlderThan(setting.since))
                .filter(setting -> setting.whyLeftOut().isEmpty())
                .toList();
    }

    /** Returns why hunts never draw a change of this setting, in Markdown; empty if they do. */
    public Optional<String> whyLeftOut() {
        if (owner == Owner.BROKER && ConfigFault.CONTRACT_SETTINGS.contains(name)) {
            return Optional.of("It determines the contract, so the fault `config` changes it only for a topic.");
        }
        if (LEFT_OUT.containsKey(name)) {
            return Optional.of(LEFT_OUT.get(name));
        }
        return switch (type) {
            case BOOLEAN, SHORT, INT, LONG, DOUBLE -> Optional.empty();
            case STRING, LIST, CLASS, PASSWORD ->
                choices().isEmpty() ? Optional.of("Kafka's table lists no values for it.") : Optional.empty();
        };
    }

    /** Draws a value that Kafka's validator accepts, and that differs from the one with which the episode starts. */
    String drawValue(InitialSettings settings, RandomDraws draws) {
        String initial = (owner == Owner.TOPIC ? settings.ofTopic(name) : settings.ofBrokers(name))
                .orElse("0")
                .strip();
        return switch (type) {
            case BOOLEAN -> Boolean.toString(!Boolean.parseBoolean(initial));
            case SHORT, INT, LONG ->
                draws.elementOf(numbersNear(Long.parseLong(initial))).toString();
            case DOUBLE -> {
                double number = Double.parseDouble(initial);
                yield BigDecimal.valueOf(number > 0 && number < UNLIMITED ? number / 2 : WIDE_LIMIT)
                        .toPlainString();
            }
            case STRING, LIST, CLASS, PASSWORD ->
                draws.elementOf(choices().stream()
                        .filter(choice -> !choice.equals(initial))
                        .toList());
        };
    }

    private List<String> choices() {
        Matcher choices = CHOICES.matcher(validValues);
        return choices.matches() ? List.of(choices.group(1).split(", ", -1)) : List.of();
    }

    /** Halves or doubles a number, which is the most that Kafka allows for the size of a thread pool. */
    private List<Long> numbersNear(long initial) {
        Matcher range = RANGE.matcher(validValues);
        long min = range.matches() ? Long.parseLong(range.group(1)) : 0;
        long max = range.matches() && range.group(3) != null ? Long.parseLong(range.group(3)) : UNLIMITED;
        LongStream numbers = initial > 0 && initial < UNLIMITED
                ? LongStream.of((initial + 1) / 2, 2 * initial)
                : LongStream.of(WIDE_LIMIT);
        return numbers.map(number -> Math.max(min, Math.min(max, number)))
                .filter(number -> BATCH_LIMITS.contains(name) ? number > initial : number != initial)
                .boxed()
                .toList();
    }
}
