package io.sunder.histories.history;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts between the two notations of a link. Users read and type {@code 2-to-1}, which a shell and YAML leave alone.
 * Histories and link engines record {@code 2>1}. Both are accepted wherever a link is read.
 */
public final class LinkNames {
    /** Separates the ends of a link in the notation for users. */
    public static final String TO = "-to-";

    /** The target is a node id or the name of a service. A partition such as {@code 1-to-1-0} does not match. */
    private static final Pattern PRINTED = Pattern.compile(
            "(client(?:-" + ClientGroupNames.NAME + ")?|(?:instance-)?\\d+)" + TO + "(\\d+|[a-z][a-z0-9_]*)");

    private LinkNames() {}

    /** Returns a fault's target in the notation for users. A node or a partition is returned unchanged. */
    public static String printed(String target) {
        return target.replace(">", TO);
    }

    /** Returns a fault's target in the notation of histories. A node or a partition is returned unchanged. */
    public static String recorded(String target) {
        Matcher link = PRINTED.matcher(target);
        return link.matches() ? link.group(1) + ">" + link.group(2) : target;
    }
}
