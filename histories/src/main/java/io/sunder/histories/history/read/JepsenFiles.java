package io.sunder.histories.history.read;

import java.util.Optional;
import java.util.regex.Pattern;

/** Names the files of a Jepsen run that can be mistaken for its {@code history.edn}. */
final class JepsenFiles {
    /** A line of {@code history.txt}: the process, the type and the function. */
    private static final Pattern TABLE = Pattern.compile("\\s*(?:[\\w:-]+\\s+){1,3}:(?:invoke|ok|fail|info)\\s+:");

    private JepsenFiles() {}

    /** Returns why a file cannot be checked, if it is one of these. {@code start} has a character for each byte. */
    static Optional<String> refusal(String name, String start) {
        return describe(name, start).map(kind -> "is " + kind + "; Sunder needs the history.edn of that run");
    }

    private static Optional<String> describe(String name, String start) {
        if (start.startsWith("JEPSEN\0")) {
            return Optional.of("Jepsen's binary test.jepsen");
        } else if (name.endsWith(".fressian")) {
            return Optional.of("a binary Fressian file of Jepsen or Maelstrom");
        } else if (TABLE.matcher(start).lookingAt()) {
            return Optional.of("Jepsen's history.txt, which omits the times and the seeks");
        }
        return name.equals("jepsen.log") ? Optional.of("Jepsen's log") : Optional.empty();
    }
}
