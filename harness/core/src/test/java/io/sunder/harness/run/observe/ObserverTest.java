package io.sunder.harness.run.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

class ObserverTest {
    @Test
    void aTaskIsReportedIfItsRetryFailsToo() {
        Iterator<Boolean> fails = List.of(true, false, true, true).iterator();
        List<String> problems = new ArrayList<>();
        Runnable task = Observer.guarded(
                () -> {
                    if (fails.next()) {
                        throw new NoClassDefFoundError();
                    }
                },
                problems::add);

        task.run();
        task.run();
        task.run();
        assertThat(problems).isEmpty();
        task.run();
        assertThat(problems).singleElement().asString().contains("NoClassDefFoundError");
    }
}
