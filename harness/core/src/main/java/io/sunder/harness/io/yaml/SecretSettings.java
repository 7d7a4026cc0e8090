package io.sunder.harness.io.yaml;

import io.sunder.harness.io.LinePattern;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.types.Password;

/**
 * Masks secrets such as passwords and keys. A run's files are copied to CI servers and issue trackers, so they contain
 * {@code [hidden]} instead, as Kafka's logs do. To run such a file, the user must provide the secrets again.
 *
 * <p>A secret is the value of one of the {@link SecretNames}, or a credential inside any other text. Masking is
 * idempotent.
 */
public final class SecretSettings {
    /** A reference such as {@code ${env:NAME}}, which Kafka resolves through a configuration provider. */
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{[^{}]+}");

    /** Values that hide nothing: none, a switch, or a reference that a shell or a provider resolves. */
    private static final Pattern NOT_A_SECRET =
            Pattern.compile("(?i)|true|false|null|\\$\\{[^{}]+}|\\$\\(.*|\\$", Pattern.DOTALL);

    /** A variable, or cookies whose values are all variables. */
    private static final Pattern SHELL_VARIABLE =
            Pattern.compile("\\$[A-Z_][A-Z0-9_]*|(?:[\\w-]++=\\$\\{?[A-Z_][A-Z0-9_]*+}?;? *+)++");

    private static final Pattern ARGUMENT = Pattern.compile("((?:--[a-z-]+=)?([\\w.@-]+)=)(.*)", Pattern.DOTALL);

    private static final Pattern ASSIGNMENT_LINE = Pattern.compile("(?m)^(([\\w.@-]++) ?= ?)(.*)$");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(u\\p{XDigit}{4}|.)");

    /** The start of {@code name=value}, {@code name: value}, {@code "name":value} or {@code --name value}. */
    private static final Pattern NAME = Pattern.compile(
            "(?<![\\w.-])(?:(--[\\w.-]++) +(?![-=])|([\\w.-]++(?:@\\d++)?)(?:[\"']?=| = |: *|[\"'] *: *))");

    /** The name of an HTTP header: the argument of an option of curl or wget, or a name that only headers have. */
    private static final Pattern HEADER = Pattern.compile("(?:(?<=(?:-H|header)[ =]?\\\\?[\"']?)[\\w-]++"
            + "|(?i:x-[\\w-]++|(?:proxy-)?authorization|(?:set-)?cookie)):");

    private static final String SCHEME = "(?i:(?:basic|bearer|token|apikey|digest|negotiate)\\\\? )?+";

    /** The value of a quoted header, by its quotation mark. It may contain spaces and semicolons. */
    private static final Map<Character, Pattern> QUOTED_HEADER_VALUES = Map.of(
            '\'', Pattern.compile(SCHEME + "([^'\\n]++)"),
            '"', Pattern.compile(SCHEME + "((?:[^\"\\\\\\n]|\\\\(?!\"))++)"));

    private static final Pattern VALUE = Pattern.compile("\\\\?\"((?:[^\"\\\\\\n]|\\\\(?!\"))*+)\\\\?\"|'([^'\\n]*+)'|"
            + SCHEME + "(\\$?\\{[^{}\\s\"]++}|[^\\s\"'&;,|<>(){}]++)");

    /** Credentials that have no name. The first group of each pattern is the secret. */
    private static final List<LinePattern> UNNAMED = List.of(
            // A password may contain a slash, but a port is followed by a path.
            new LinePattern("://[^\\s/:@]*+:(?!\\d++/)([^\\s\"']+)\\Q@\\E"),
            new LinePattern("(?<![\\w/])\\w++:([^\\s\"'@]++)\\Q@\\E(?:tcp|unix)\\("),
            new LinePattern("(?i)https?://([^\\s/:@\"']++)\\Q@\\E"),
            // Two short numbers are the user and the group of a container.
            new LinePattern(
                    "(?<!\\S)(?:(?:\\Q-u\\E|\\Q-U\\E) *+|\\Q--\\E(?:proxy-)?user(?: ++|=))[\"']?+(?!\\d{1,5}:\\d{1,5}(?![^\\s\"']))"
                            + "[^\\s:]*+:(?!//)([^\\s\"']++)"),
            new LinePattern("(?s)(\\Q-----BEGIN \\E[A-Z ]*PRIVATE KEY-----.*?(?:-----END [A-Z ]*-----|\\z))"));

    private SecretSettings() {}

    /** Returns the settings with their secrets masked. */
    public static Map<String, String> masked(Map<String, String> settings) {
        Map<String, String> masked = new LinkedHashMap<>(settings);
        masked.replaceAll(SecretSettings::maskedValue);
        return masked;
    }

    /** Masks a command-line argument, such as {@code NAME=VALUE} or {@code --property=NAME=VALUE}. */
    public static String masked(String argument) {
        Matcher assignment = ARGUMENT.matcher(argument);
        return assignment.matches()
                ? assignment.group(1) + maskedValue(assignment.group(2), assignment.group(3))
                : maskedText(argument);
    }

    /** Masks a configuration file, in which a line such as {@code NAME=VALUE} has one value. */
    public static String maskedFile(String text) {
        return ASSIGNMENT_LINE
                .matcher(maskedText(text))
                .replaceAll(
                        line -> Matcher.quoteReplacement(line.group(1) + maskedValue(line.group(2), line.group(3))));
    }

    /**
     * Returns the secrets by which a text differs from its masked form. These include the credentials inside a secret,
     * such as the password in a JAAS configuration, and each secret without the escapes of JSON or properties.
     */
    public static Set<String> hidden(String text, String masked) {
        Set<String> secrets = new HashSet<>();
        if (text.equals(masked)) {
            return secrets;
        }
        Matcher parts = Pattern.compile(
                        Stream.of(masked.split(Pattern.quote(Password.HIDDEN), -1))
                                .map(Pattern::quote)
                                .collect(Collectors.joining("(.+?)")),
                        Pattern.DOTALL)
                .matcher(text);
        int count = parts.matches() ? parts.groupCount() : 0;
        for (int group = 1; group <= count; group++) {
            for (String secret : List.of(parts.group(group), unescaped(parts.group(group)))) {
                secrets.add(secret);
                String inner = maskedText(secret);
                if (!inner.equals(Password.HIDDEN)) {
                    secrets.addAll(hidden(secret, inner));
                }
            }
        }
        return secrets;
    }

    /** Returns the values of the variables that have secret names, and that a text mentions. */
    public static List<String> referencedBy(String text, Map<String, String> environment) {
        return environment.entrySet().stream()
                .filter(variable ->
                        text.contains(variable.getKey()) && !variable.getKey().equals("PWD"))
                .filter(variable -> SecretNames.isSecret(variable.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }

    private static String unescaped(String text) {
        return ESCAPE.matcher(text)
                .replaceAll(escape -> Matcher.quoteReplacement(
                        switch (escape.group(1)) {
                            case "n" -> "\n";
                            case "t" -> "\t";
                            case String code
                            when code.length() > 1 -> Character.toString(Integer.parseInt(code.substring(1), 16));
                            case String other -> other;
                        }));
    }

    /** Masks the value of one setting. */
    public static String maskedValue(String name, String value) {
        if (!SecretNames.isSecret(name)) {
            return maskedText(value);
        }
        return value.matches("(?i)|true|false") || REFERENCE.matcher(value).matches() ? value : Password.HIDDEN;
    }

    /**
     * Masks the credentials inside a text such as a command, a URL or a log line: values that are assigned to secret
     * names, the user information of URLs, and private keys.
     */
    public static String maskedText(String text) {
        String masked = text;
        for (LinePattern pattern : UNNAMED) {
            masked = pattern.replaceAll(
                    masked,
                    found -> Matcher.quoteReplacement(found.group().substring(0, found.start(1) - found.start())
                            + maskedPart(found.group(1))
                            + found.group().substring(found.end(1) - found.start())));
        }
        return maskedAssignments(masked);
    }

    private static String maskedAssignments(String text) {
        StringBuilder masked = new StringBuilder();
        Matcher name = NAME.matcher(text);
        Matcher header = HEADER.matcher(text).useTransparentBounds(true);
        int copied = 0;
        while (name.find()) {
            if (name.start() < copied || !SecretNames.isSecret(name.group(name.start(1) >= 0 ? 1 : 2))) {
                continue;
            }
            boolean isHeader = header.region(name.start(), name.end()).lookingAt();
            // Elsewhere, a colon without a space precedes a port or the tag of an image.
            boolean assigns = isHeader || !name.group().equals(name.group(2) + ":");
            char quote = isHeader && name.start() > 0 ? text.charAt(name.start() - 1) : ' ';
            Matcher value = QUOTED_HEADER_VALUES.getOrDefault(quote, VALUE).matcher(text);
            if (assigns && value.region(name.end(), text.length()).lookingAt()) {
                int group = value.start(1) >= 0 ? 1 : value.start(2) >= 0 ? 2 : 3;
                masked.append(text, copied, value.start(group)).append(maskedPart(value.group(group)));
                copied = value.end(group);
            }
        }
        return masked.append(text, copied, text.length()).toString();
    }

    private static String maskedPart(String value) {
        return NOT_A_SECRET.matcher(value).matches()
                        || SHELL_VARIABLE.matcher(value).matches()
                ? value
                : Password.HIDDEN;
    }

    /** Returns whether a text contains a masked secret, which the user must provide again. */
    public static boolean isMasked(String text) {
        return text.contains(Password.HIDDEN);
    }

    /** Returns the names of the settings with masked secrets. */
    public static List<String> missing(Map<String, String> settings) {
        return settings.entrySet().stream()
                .filter(setting -> isMasked(setting.getValue()))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }
}
