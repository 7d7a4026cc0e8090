package io.sunder.harness.run.phase;

import io.sunder.harness.extension.Extension;
import java.util.List;

/** An extension that takes part in runs. */
public interface RunPartProvider extends Extension {
    /** Returns new parts for one run, in the order in which they take each step. */
    List<RunPart> newParts();
}
