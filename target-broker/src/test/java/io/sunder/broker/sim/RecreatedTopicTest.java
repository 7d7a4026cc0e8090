package io.sunder.broker.sim;

import static org.junit.jupiter.api.Assertions.assertNotSame;

import io.sunder.broker.defect.Behaviour;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class RecreatedTopicTest {
    private static final TopicPartition PARTITION = new TopicPartition("payments", 0);

    private final World world = new World(
            Behaviour.correct(), new World.Options(3, 2, false, 1_000_000, 1_000_000, 2, 1 << 20), new Random(1));

    private void create(long id) {
        SimController controller = world.controller();
        controller.keep(controller
                .machine()
                .createTopic(PARTITION.topic(), new Uuid(0, id), List.of(List.of(1, 2, 3)), Map.of()));
    }

    @Test
    void aBrokerThatLearnsOfTheDeletionAndTheCreationAtOnceDropsTheOldLog() {
        create(10);
        world.run(400);
        SimLog old = world.broker(1).disk().log(PARTITION);

        world.controller().keep(world.controller().machine().deleteTopic(PARTITION.topic()));
        create(11);
        world.run(400);

        assertNotSame(old, world.broker(1).disk().log(PARTITION));
    }
}
