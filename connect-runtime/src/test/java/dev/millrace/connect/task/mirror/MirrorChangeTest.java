package dev.millrace.connect.task.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.SourceEvent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;

class MirrorChangeTest {

    @Test
    void blocks_keep_each_topics_records_in_order_and_between_their_offsets() {
        Random random = new Random(1);
        List<MirrorChange> changes = new ArrayList<>();
        Map<String, Integer> offset = Map.of("at", 0);
        for (int i = 0; i < 5_000; i++) {
            if (random.nextInt(400) == 0) {
                offset = Map.of("at", i);
                changes.add(new MirrorChange.Move(new SourceEvent.Offset(Mirror.LOG, offset)));
            }
            int oddity = random.nextInt(400);
            var record = new ProducerRecord<>(
                    "t" + random.nextInt(3),
                    oddity == 0 ? 1 : null,
                    oddity == 1 ? 5L : null,
                    oddity == 2 ? null : new byte[] {(byte) i},
                    oddity == 3 ? null : new byte[i % 9]);
            record.headers().add("h", new byte[oddity == 4 ? 0 : 1]);
            changes.add(new MirrorChange.Row(new SourceRecord(Mirror.LOG, offset, record.topic(), null, null), record));
        }

        List<MirrorChange> joined = MirrorChange.inBlocks(changes);

        assertThat(joined).hasSizeLessThan(1_000);
        assertThat(byMoveAndTopic(joined)).isEqualTo(byMoveAndTopic(changes));
    }

    private static Map<String, List<String>> byMoveAndTopic(List<MirrorChange> changes) {
        Map<String, List<String>> sent = new HashMap<>();
        int moves = 0;
        for (MirrorChange change : changes) {
            moves += change instanceof MirrorChange.Move ? 1 : 0;
            for (ProducerRecord<byte[], byte[]> record : recordsOf(change)) {
                sent.computeIfAbsent(moves + record.topic(), first -> new ArrayList<>())
                        .add(Arrays.deepToString(new Object[] {
                            record.partition(), record.timestamp(), record.key(), record.value(), record.headers()
                        }));
            }
        }
        return sent;
    }

    private static List<ProducerRecord<byte[], byte[]>> recordsOf(MirrorChange change) {
        if (change instanceof MirrorChange.Rows rows) {
            return IntStream.range(0, rows.block().size())
                    .mapToObj(row -> rows.block().record(row, rows.block().partition()))
                    .toList();
        }
        return change instanceof MirrorChange.Row row ? List.of(row.record()) : List.of();
    }
}
