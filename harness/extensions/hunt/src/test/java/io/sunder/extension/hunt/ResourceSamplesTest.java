package io.sunder.extension.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.extension.hunt.ResourceSamples.Resource;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ResourceSamplesTest {
    @Test
    void aLeakIsReportedButWarmUpAndFluctuationAreNot() {
        ResourceSamples samples = new ResourceSamples();
        for (long episode = 0; episode < 240; episode++) {
            samples.add(Map.of(
                    Resource.THREADS,
                    20 + episode / 10,
                    Resource.DESCRIPTORS,
                    100 + Math.min(episode, 60),
                    Resource.PROCESSES,
                    4L,
                    Resource.HEAP_KIB,
                    40_000 + 100 * episode,
                    Resource.BUFFERS_KIB,
                    0L,
                    Resource.DISK_KIB,
                    5_000 * (episode % 40)));
        }

        assertThat(samples.growing()).containsExactly(Resource.THREADS, Resource.HEAP_KIB);
    }
}
