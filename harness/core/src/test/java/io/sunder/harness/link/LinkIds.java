package io.sunder.harness.link;

/** Lets tests name links as they are printed. */
public final class LinkIds {
    private LinkIds() {}

    /** Parses {@code FROM>TO}, such as {@code 2>1} or {@code client>1}. */
    public static LinkId parse(String text) {
        String[] ends = text.split(">", 2);
        return new LinkId(ends[0], ends[1]);
    }
}
