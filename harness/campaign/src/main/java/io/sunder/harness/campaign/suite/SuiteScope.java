package io.sunder.harness.campaign.suite;

import java.util.List;

/**
 * What a suite of a campaign stands for. It is stored with the plan, so that merged shards say it too.
 *
 * @param ofUsersFiles false if the suite has tested a sound configuration of its own
 * @param notes see {@link Suite.Scenarios}
 */
public record SuiteScope(String name, boolean ofUsersFiles, List<String> notes) {
    public SuiteScope {
        notes = List.copyOf(notes);
    }
}
