package dev.millrace.connect.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.connect.TableDescription;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Deletes all rows of a topic whose table has got another key, also those whose keys have the bytes of a new one. Each partition gets at
 * least one tombstone with {@link Mirror#REKEYED}, so that a sink meets it before any new row.
 */
final class Rekeying {

    private final ProducerRecord<byte[], byte[]> keyless;
    private final MirrorRecords records;
    private final Consumer<ProducerRecord<byte[], byte[]>> out;
    private final Comparison deletes;
    private final BitSet unmarked = new BitSet();
    private final byte[] mark;

    /** @param first a new record, whose headers name the table */
    Rekeying(
            ProducerRecord<byte[], byte[]> first,
            Round.Workspace workspace,
            MirrorRecords records,
            Consumer<ProducerRecord<byte[], byte[]>> out) {
        String topic = first.topic();
        List<Long> ends = workspace.topics().ends(topic);
        this.keyless = new ProducerRecord<>(topic, null, null, null, null, first.headers());
        this.records = records;
        this.out = out;
        this.deletes = new Comparison(
                new Snapshot(topic, workspace.scratch()), workspace.topics(), workspace.scratch(), records, this::send);
        this.mark = (topic + "@" + ends.stream().mapToLong(end -> end).sum()).getBytes(UTF_8);
        keyless.headers().remove(TableDescription.HEADER);
        unmarked.set(0, ends.size());
    }

    /** Returns whether further steps are needed. */
    boolean step() {
        if (deletes.step()) {
            return true;
        }
        while (!unmarked.isEmpty()) {
            send(records.row(keyless, unmarked.nextSetBit(0)));
        }
        return false;
    }

    private void send(ProducerRecord<byte[], byte[]> tombstone) {
        unmarked.clear(tombstone.partition());
        tombstone.headers().add(Mirror.REKEYED, mark);
        out.accept(tombstone);
    }
}
