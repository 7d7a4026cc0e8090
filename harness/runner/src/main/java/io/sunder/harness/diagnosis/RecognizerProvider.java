package io.sunder.harness.diagnosis;

import io.sunder.harness.extension.Extension;
import java.util.List;

/** An extension that recognizes known bugs. Without one, only a baseline file makes a finding known. */
public interface RecognizerProvider extends Extension {
    /** Returns the recognizers, which must be stateless. */
    List<Recognizer> recognizers();
}
