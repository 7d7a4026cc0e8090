package io.sunder.histories.convert;

import java.util.regex.Pattern;

/** Recognizes the messages that Kafka's tools and the JVM print among their results. */
final class ToolNotices {
    private static final String LEVEL = "(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)";

    /** The first line of a stack trace. */
    static final String EXCEPTION = "(?:org\\.apache\\.kafka|java)\\.[\\w.$]+(?:Exception|Error)(?::.*)?";

    private static final Pattern NOTICE = Pattern.compile(String.join(
            "|",
            "\\[\\d{4}-\\d\\d-\\d\\d [^]]*] " + LEVEL + " .*",
            "\\[[^]]+] " + LEVEL + " (?:org\\.apache\\.)?kafka\\..*",
            "\\d{4}-\\d\\d-\\d\\d[T ][\\d:.,]+Z? main " + LEVEL + " .*",
            "(?:Caused by: )?" + EXCEPTION,
            "\\s+at [\\w.$/<>]+\\(.*\\)|\\s+\\.\\.\\. \\d+ more",
            "(?i:(?:warning: )?(?:the )?(?:option )?)--[\\w.-]+ .*deprecated.*",
            "The consumer rebalance protocol \\(KIP-848\\).*",
            "Processed a total of \\d+ messages",
            "% (?:Reached end of topic|Auto-selecting|Waiting for group|Group \\S+ rebalanced).*",
            "(?:SLF4J|log4j:).*",
            "(?:NOTE: )?Picked up \\w+: .*",
            "OpenJDK .* warning: .*"));

    private ToolNotices() {}

    static boolean matches(String line) {
        return NOTICE.matcher(line).matches();
    }
}
