package dev.millrace.connect.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.batch.ColumnVector;
import dev.millrace.rows.contract.batch.VectorType;
import dev.millrace.rows.producer.RecordBlock;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.junit.jupiter.api.Test;

class SnapshotTest {

    @Test
    void a_block_has_the_digest_of_its_records() {
        var keys = new ColumnVector(VectorType.BYTES, 0, 50);
        var values = new ColumnVector(VectorType.BYTES, 0, 50);
        Random random = new Random(1);
        for (int row = 0; row < 50; row++) {
            byte[] value = new byte[row * row];
            random.nextBytes(value);
            keys.setBytes(row, value, 0, row);
            values.set(row, value);
        }
        var block = new RecordBlock("t", null, null, keys, values, 50);
        block.addHeader(new RecordHeader(Mirror.REVISION, new byte[] {'2'}));
        var whole = new Snapshot("t", new Blocks());
        var singly = new Snapshot("t", new Blocks());

        whole.noteAll(block);
        IntStream.range(0, 50).forEach(row -> singly.note(block.record(row, null)));

        assertThat(whole.digest()).isEqualTo(singly.digest());
    }
}
