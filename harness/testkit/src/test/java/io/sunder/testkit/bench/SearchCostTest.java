package io.sunder.testkit.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sunder.histories.RequiresLinux;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

@RequiresLinux("the CPU time of exited processes comes from /proc")
class SearchCostTest {
    @Test
    void aNodeCountsWhileItRunsAndAfterItWasKilled() throws IOException, InterruptedException {
        Duration spent = Duration.ofMillis(700);
        Supplier<SearchCost> meter = SearchCost.meter();
        Process busy = new ProcessBuilder("sh", "-c", "ulimit -t 30; while :; do :; done").start();
        try {
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> busy.info().totalCpuDuration().orElseThrow().compareTo(spent) >= 0);
            assertThat(meter.get().cpu()).isGreaterThanOrEqualTo(spent);
        } finally {
            busy.destroyForcibly().waitFor();
        }
        assertThat(meter.get().cpu()).isGreaterThanOrEqualTo(spent);
    }
}
