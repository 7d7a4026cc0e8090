package io.sunder.histories.convert;

import java.util.regex.Pattern;

/** Recognizes the messages that Kafka's tools and the JVM print among their results. */
final class ToolNotices {
    private static final String LEVEL = "(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)";

    /** The first line of a stack trace. */
    static final String EXCEPTION = "(?:org\\.apache\\.kafka|java)\\.[\\w.$]+(?:Exception|Error)(?::.*)?";

    /**
     * The JVM's warnings about native access, {@code sun.misc.Unsafe}, reflection, agents and modules. It prints them
     * at the first use, such as when a tool reaches a compressed batch.
     */
    private static final String JVM_WARNING = String.join(
            "|",
            "A (?:restricted|terminally deprecated) method in ",
            "[\\w.$]+::\\w+ (?:has been called by|will be removed)",
            "Use --(?:enable-[\\w-]+|illegal-access)=",
            ".* will be (?:blocked|denied|disallowed by default) in a future release",
            "Please consider reporting this to the maintainers of ",
            "(?:An i|I)llegal reflective access ",
            "Final field .* has been mutated",
            "A \\w+(?: TI)? agent has been loaded dynamically",
            "If a serviceability tool is ",
            "sun\\.reflect\\.Reflection\\.getCallerClass is not supported",
            "Using incubator modules: |Unknown module: ");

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
            "(?:OpenJDK|Java HotSpot\\(TM\\)) .* warning: .*",
            "\\[[\\d.,]+s]\\[(?:warning|error) *]\\[[\\w, ]+] .*",
            "WARNING: (?:" + JVM_WARNING + ").*"));

    private ToolNotices() {}

    static boolean matches(String line) {
        return NOTICE.matcher(line).matches();
    }
}
