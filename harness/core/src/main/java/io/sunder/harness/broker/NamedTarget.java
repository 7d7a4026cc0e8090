package io.sunder.harness.broker;

import org.jspecify.annotations.Nullable;

/**
 * A target as a scenario names it. It is resolved at its first use, because that may open a file: the user must first
 * have trusted the scenario, and a replay may replace a target that no longer exists. Equal names are equal targets.
 */
public final class NamedTarget {
    private final String name;
    private @Nullable Target resolved;

    /** Takes a name in the syntax of {@link Target#parse}, without checking it. */
    public NamedTarget(String name) {
        this.name = name;
    }

    /** Returns the name as it is written. */
    public String name() {
        return name;
    }

    /** Returns whether this names an existing cluster. Opens no file. */
    public boolean isExistingCluster() {
        return name.startsWith(BootstrapTarget.PREFIX);
    }

    /** Returns the target, or throws as {@link Target#parse}. */
    public Target resolve() {
        Target target = resolved == null ? Target.parse(name) : resolved;
        resolved = target;
        return target;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof NamedTarget that && name.equals(that.name);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public String toString() {
        return name;
    }
}
