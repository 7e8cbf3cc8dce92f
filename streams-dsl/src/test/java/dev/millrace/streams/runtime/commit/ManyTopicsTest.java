package dev.millrace.streams.runtime.commit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.concurrent.Phaser;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.PartitionInfo;
import org.junit.jupiter.api.Test;

class ManyTopicsTest {
    @Test
    void a_look_up_does_not_wait_for_the_answer_to_another() throws InterruptedException {
        var allAsked = new Phaser(3);
        var producer = new MockProducer<byte[], byte[]>() {
            @Override
            public List<PartitionInfo> partitionsFor(String topic) {
                allAsked.arriveAndAwaitAdvance();
                return List.of();
            }
        };

        new ManyTopics(Set.of("a", "b", "c")).lookUp(producer);

        assertThat(allAsked.getPhase()).isEqualTo(1);
    }
}
