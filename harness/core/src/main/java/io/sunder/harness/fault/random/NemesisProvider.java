package io.sunder.harness.fault.random;

import io.sunder.harness.extension.Extension;
import java.util.List;

/** An extension that adds kinds of random faults, for {@code --nemesis}. */
public interface NemesisProvider extends Extension {
    /** Returns the kinds, whose labels must be unique. Is called once. */
    List<NemesisKind> nemeses();
}
