package io.sunder.histories.history;

import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The names of an application's instances, such as {@code instance-2}, in traces and in the targets of faults. An
 * instance is a client and not a node. Faults and their triggers select it by an id that no node has.
 */
public final class InstanceNames {
    /** The id that stands for any instance. Instance N has this id plus N. */
    public static final int ANY_ID = 1_000_000;

    private static final String PREFIX = "instance-";
    private static final Pattern NAME = Pattern.compile(PREFIX + "([1-9]\\d{0,5})");

    private InstanceNames() {}

    /** Returns the name of the instance with a number, from 1. */
    public static String name(int number) {
        return PREFIX + number;
    }

    /** Returns the number in the name of an instance; empty for any other name. */
    public static OptionalInt number(String name) {
        if (!name.startsWith(PREFIX)) {
            return OptionalInt.empty();
        }
        Matcher found = NAME.matcher(name);
        return found.matches() ? OptionalInt.of(Integer.parseInt(found.group(1))) : OptionalInt.empty();
    }

    /** Returns the id of the instance with a number. */
    public static int id(int number) {
        return ANY_ID + number;
    }

    /** Returns whether an id is that of an instance, or {@link #ANY_ID}. */
    public static boolean isInstance(int id) {
        return id >= ANY_ID;
    }

    /** Returns the name of the instance with this id, or the id of a node as text. */
    public static String nameOfId(int id) {
        return isInstance(id) ? name(id - ANY_ID) : Integer.toString(id);
    }
}
