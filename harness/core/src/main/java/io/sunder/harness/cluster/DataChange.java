package io.sunder.harness.cluster;

import java.io.IOException;
import java.nio.file.Path;

/** A modification of the data directory of a stopped node, which returns a description of the result. */
@FunctionalInterface
public interface DataChange<T> {
    T apply(Path data) throws IOException;
}
