package io.sunder.harness.fault;

import io.sunder.harness.extension.Extension;
import java.util.List;

/** An extension that adds faults. Scenarios, {@code sunder fault} and JUnit tests can use them like any other. */
public interface FaultProvider extends Extension {
    /** Returns the kinds, whose names must be unique among all faults. */
    List<FaultKind> faults();
}
