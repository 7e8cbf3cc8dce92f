package dev.millrace.schemas.registry.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

class AbortedWritesTest {

    private static final List<ProducerRecord<byte[], byte[]>> A = write("a", 2);
    private static final List<ProducerRecord<byte[], byte[]>> B = write("b", 1);
    private static final ProducerRecord<byte[], byte[]> NOOP =
            Write.NOOP.records("t").get(0);

    private static List<ProducerRecord<byte[], byte[]>> write(String id, int entries) {
        return new Write(
                        id,
                        IntStream.rangeClosed(1, entries)
                                .mapToObj(i -> Node.entry(id, i))
                                .toList())
                .records("t");
    }

    @SafeVarargs
    @SuppressWarnings("varargs") // The array is only read.
    private static List<String> committedAfter(ProducerRecord<byte[], byte[]>... tail) {
        return AbortedWrites.in(
                        Arrays.stream(tail).map(AbortedWritesTest::consumed).toList())
                .stream()
                .flatMap(write -> write.entries().stream())
                .map(Node::text)
                .toList();
    }

    private static ConsumerRecord<byte[], byte[]> consumed(ProducerRecord<byte[], byte[]> sent) {
        var record = new ConsumerRecord<>("t", 0, 0, sent.key(), sent.value());
        sent.headers().forEach(record.headers()::add);
        return record;
    }

    @Test
    void a_write_that_was_aborted_several_times_is_committed_once_in_its_place() {
        assertThat(committedAfter(A.get(0), A.get(1), A.get(0), A.get(0), A.get(1), B.get(0), A.get(0), A.get(1)))
                .containsExactly("a=1", "a=2", "b=1");
    }

    @Test
    void a_write_without_its_last_record_is_left_out() {
        assertThat(committedAfter(A.get(0), B.get(0))).containsExactly("b=1");
    }

    @Test
    void a_write_without_its_first_record_is_left_out() {
        assertThat(committedAfter(B.get(0), A.get(1))).containsExactly("b=1");
    }

    @Test
    void a_noop_of_another_node_does_not_split_a_write() {
        assertThat(committedAfter(A.get(0), NOOP, A.get(1))).containsExactly("a=1", "a=2");
    }
}
