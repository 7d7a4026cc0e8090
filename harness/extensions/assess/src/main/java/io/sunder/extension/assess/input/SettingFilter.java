package io.sunder.extension.assess.input;

import io.sunder.harness.broker.KafkaDefinitions;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.fault.Privilege;
import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.history.Suggestion;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Selects the settings that are tested. All others are listed by name only, so that no class is loaded, no address is
 * contacted and no secret is saved.
 */
final class SettingFilter {

    private record Exclusion(String reason, Pattern names) {
        Exclusion(String reason, String names) {
            this(reason, Pattern.compile(names));
        }
    }

    private static final List<Exclusion> EXCLUSIONS = List.of(
            new Exclusion(
                    "security",
                    "(ssl|sasl|security|delegation|authorizer|principal|listener\\.name|super|allow\\.everyone)\\..*"),
            new Exclusion(
                    "addresses and names, which Sunder chooses",
                    ".*(listeners|listener\\.names?|log\\.dirs?|\\.servers)|(client|group|group\\.instance|cluster)\\.id"
                            + "|max\\.connections.*|controller\\.quorum\\.auto\\.join\\.enable"),
            new Exclusion("classes", ".*(serializer|\\.classes|\\.class\\.(name|path)|\\.reporters|\\.providers)"),
            new Exclusion(
                    "sizes for the machine",
                    ".*(\\.threads(\\..*)?|\\.(dedupe|load)\\.buffer\\.size)|log\\.preallocate|preallocate"),
            new Exclusion("scaled down to one partition", "num\\.partitions"),
            new Exclusion("tiered storage", "(log\\.)?(remote|local)\\..*"),
            new Exclusion("transactions", "transactional\\.id|transaction\\.two\\.phase\\.commit\\.enable"),
            new Exclusion("settings on which the checks depend", "(allow\\.)?auto\\.create\\.topics.*"));

    /** Features that decide where the records are kept, and that no run has. */
    private static final Pattern UNTESTABLE = Pattern.compile(
            "(remote\\.(log\\.storage\\.system|storage)|confluent\\.tier)\\.enable=(?i:true)|confluent\\.(log\\.)?placement\\.constraints=.+");

    /** The values that are kept even if they come from a variable. Any other may be a secret. */
    private static final Pattern NO_SECRET = Pattern.compile("(?i)-?[\\d.]{1,20}|true|false|all|earliest|latest|none"
            + "|classic|consumer|read_(un)?committed|producer|uncompressed|gzip|snappy|lz4|zstd|(Create|LogAppend)Time"
            + "|(compact|delete)(, ?(compact|delete))?");

    /** The settings that decide a guarantee. */
    static final List<String> DECIDING = Stream.concat(
                    Stream.of(Risk.values()).map(risk -> risk.setting),
                    Stream.of(
                            "offsets.topic.replication.factor",
                            "transaction.state.log.replication.factor",
                            "transaction.state.log.min.isr",
                            "default.replication.factor",
                            "log.flush.interval.messages",
                            "log.flush.interval.ms",
                            "flush.messages",
                            "flush.ms",
                            "isolation.level"))
            .toList();

    private static final String WITHOUT_VALUE = "settings without a value";
    private static final int MAX_PREFIXES = 3;
    private static final int MAX_NAME_LENGTH = 200;

    private SettingFilter() {}

    /** Returns the settings to test, and notes the others. Throws a ScenarioException if one has no usable value. */
    static Map<String, DeclaredSetting> tested(
            Map<String, DeclaredSetting> settings, KafkaDefinitions known, Notes notes) {
        Map<String, DeclaredSetting> tested = new LinkedHashMap<>();
        settings.forEach((name, setting) -> {
            if (UNTESTABLE.matcher(name + "=" + setting.value()).matches()) {
                notes.untested(untestable(name, setting.origin()));
            }
            // The name of an option can come from a variable too.
            boolean secret =
                    !known.names().contains(name) && setting.withValue(name).isFromVariable();
            if (!secret && !known.names().contains(name)) {
                noteIfDeciding(name, setting.origin(), notes);
            }
            whyIgnored(name, setting, known)
                    .ifPresentOrElse(
                            reason -> notes.ignored(
                                    secret ? "a setting from a variable" : printable(name, setting), reason),
                            () -> tested.put(name, setting));
        });
        return tested;
    }

    /** Notes a name that has no effect in its place, if it was probably meant to decide a guarantee. */
    static void noteIfDeciding(String name, String origin, Notes notes) {
        String dotted = name.toLowerCase(Locale.ROOT).replaceAll("[_-]", ".");
        Stream.iterate(dotted, rest -> rest.replaceFirst("^(kafka|cfg|log|topic|default)\\.", ""))
                .limit(MAX_PREFIXES + 1)
                .flatMap(rest -> Stream.of(rest, rest + ".enable", unabbreviated(rest)))
                .flatMap(rest -> Suggestion.nearest(rest, DECIDING).stream())
                .findFirst()
                .map(meant -> meant.equals(Risk.REPLICATION.setting) ? TopicSpec.DEFAULT_REPLICAS : meant)
                .ifPresent(meant -> notes.untested(name + " at " + origin + ", which has no effect there; remove it, or"
                        + " set " + meant + " where Kafka reads it"));
    }

    /** A single word, such as {@code replicas}, has other meanings too. */
    private static String unabbreviated(String name) {
        return SettingName.of(name)
                .filter(found -> found.prefix().isEmpty() && name.contains("."))
                .map(SettingName::setting)
                .orElse(name);
    }

    static String untestable(String name, String origin) {
        return name + " at " + origin + " cannot be tested; assess a copy without it, for the records on local disks";
    }

    static boolean isTested(String name, KafkaDefinitions known) {
        return whyIgnored(name, new DeclaredSetting("", ""), known).equals(Optional.of(WITHOUT_VALUE));
    }

    /** A line that continues a certificate or a password is read as a name, usually without a value. */
    private static String printable(String name, DeclaredSetting setting) {
        boolean isName = name.length() <= MAX_NAME_LENGTH
                && name.matches("[a-z0-9_-]+(\\.[A-Za-z0-9_-]+)+|[a-z]{1,12}")
                && !setting.value().isEmpty();
        return isName ? name : "a malformed or empty setting";
    }

    private static Optional<String> whyIgnored(String name, DeclaredSetting setting, KafkaDefinitions known) {
        if (ClusterSpec.isReserved(name)) {
            return Optional.of(EXCLUSIONS.get(1).reason);
        }
        Optional<String> excluded = EXCLUSIONS.stream()
                .filter(exclusion -> exclusion.names.matcher(name).matches())
                .map(Exclusion::reason)
                .findFirst();
        if (excluded.isPresent()) {
            return excluded;
        } else if (!known.names().contains(name)) {
            return Optional.of("not settings of Apache Kafka");
        }
        Map<String, String> one = Map.of(name, setting.resolved(name).value());
        if (setting.value().isEmpty()) {
            return Optional.of(WITHOUT_VALUE);
        }
        boolean harmless = Privilege.ofSettings("", one).isEmpty()
                && SecretSettings.masked(one).equals(one);
        if (!hasTypeOf(known.defaultOf(name).orElse(""), name, setting.value())) {
            throw setting.error(
                    name + " has a value that Kafka would reject; note that a comment needs a line of its own");
        }
        if (setting.isFromVariable() && !NO_SECRET.matcher(setting.value()).matches()) {
            return Optional.of("texts from variables, which may be secrets");
        }
        return harmless ? Optional.empty() : Optional.of("classes");
    }

    private static boolean hasTypeOf(String defaultValue, String name, String value) {
        if (defaultValue.matches("-?\\d+")) {
            return value.matches(name.equals("min.insync.replicas") ? "[1-9]\\d*" : "-?\\d+");
        }
        return defaultValue.matches("true|false")
                ? value.matches("(?i)true|false")
                : !name.equals("acks") || value.matches("all|-1|0|1");
    }

    static Map<String, String> values(Map<String, DeclaredSetting> settings) {
        Map<String, String> values = new TreeMap<>();
        settings.forEach((name, setting) -> values.put(name, setting.value()));
        return values;
    }
}
