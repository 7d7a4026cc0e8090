package io.sunder.harness.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SessionMemberTest {
    @Test
    void findsTheGroupMarkedProcessesAndDescendantsInTheOutputOfPs() {
        String table = """
                    1     0     1 Ss   /sbin/launchd
                   20    52    20 R    a-grandchild-with-a-lower-pid
                   50    40    50 Ts   /bin/sh -c ./app
                   51    50    50 Z    <defunct>
                   52    50    52 S    a-child-in-another-group
                   60     1    60 Ss   a-daemon SUNDER_GUARD=a HOME=/Users/me
                   70    40    70 S+   another-instance SUNDER_GUARD=b
                """;

        assertThat(SessionMember.parse(table, 50, "SUNDER_GUARD=a"))
                .containsExactly(
                        new SessionMember(20, 20, false),
                        new SessionMember(50, 50, true),
                        new SessionMember(52, 52, false),
                        new SessionMember(60, 60, false));
    }
}
