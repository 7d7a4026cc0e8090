package io.sunder.harness.runtime;

import io.sunder.harness.extension.Extension;
import java.util.List;

/** An extension that adds places where nodes run. */
public interface RuntimeProvider extends Extension {
    /** Returns the runtimes, whose names must be unique. Is called once. */
    List<ClusterRuntime> runtimes();
}
