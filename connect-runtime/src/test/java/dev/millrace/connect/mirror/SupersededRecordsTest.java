package dev.millrace.connect.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.rows.connect.TableDescription;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;

class SupersededRecordsTest {
    private final List<SinkRecord> records = new ArrayList<>();

    private SinkRecord add(Object key) {
        records.add(new SinkRecord("t", 0, null, key, null, null, records.size()));
        return records.get(records.size() - 1);
    }

    private List<SinkRecord> superseded() {
        var keys = new SupersededRecords(new Blocks());
        records.forEach(keys::add);
        return records.stream().filter(keys.find()::contains).toList();
    }

    @Test
    void keys_are_compared_by_their_contents() {
        SinkRecord first = add(new byte[] {1});
        Stream.of(
                        new byte[] {2},
                        new byte[] {1},
                        new Date(1),
                        new Date(2),
                        List.of("a", ""),
                        Arrays.asList("a", null),
                        null,
                        null)
                .forEach(this::add);

        assertThat(superseded()).containsExactly(first);
    }

    @Test
    void the_description_of_an_empty_table_replaces_no_delete() {
        add(0);
        add(0).headers().addString(TableDescription.HEADER, "{}");

        assertThat(superseded()).isEmpty();
    }
}
