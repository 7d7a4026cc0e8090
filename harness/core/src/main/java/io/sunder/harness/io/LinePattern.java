package io.sunder.harness.io;

import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A regular expression that is searched in very many lines, most of which do not match. Its quoted parts,
 * {@code \Q...\E}, are its keywords: <b>every match must contain one of them</b>. A line without a keyword is rejected
 * with {@link String#contains}, which is many times faster than an alternation. Without quoted parts, every line
 * is searched.
 */
public final class LinePattern {
    private static final Pattern QUOTED = Pattern.compile("\\\\Q(.+?)\\\\E");

    private final Pattern pattern;
    private final String[] keywords;

    public LinePattern(String regex) {
        this.pattern = Pattern.compile(regex);
        this.keywords =
                QUOTED.matcher(regex).results().map(quoted -> quoted.group(1)).toArray(String[]::new);
    }

    /** Returns the first match in a line. */
    public Optional<MatchResult> find(String line) {
        if (!mayMatch(line)) {
            return Optional.empty();
        }
        Matcher matcher = pattern.matcher(line);
        return matcher.find() ? Optional.of(matcher) : Optional.empty();
    }

    /** Returns whether a line has a match. */
    public boolean isIn(String line) {
        return find(line).isPresent();
    }

    /** Replaces each match in a text; see {@link Matcher#replaceAll(Function)}. */
    public String replaceAll(String text, Function<MatchResult, String> replacer) {
        return mayMatch(text) ? pattern.matcher(text).replaceAll(replacer) : text;
    }

    private boolean mayMatch(String line) {
        for (String keyword : keywords) {
            if (line.contains(keyword)) {
                return true;
            }
        }
        return keywords.length == 0;
    }

    @Override
    public String toString() {
        return pattern.pattern();
    }
}
