package dev.millrace.schemas.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import org.apache.avro.Schema;
import org.junit.jupiter.api.Test;

class SchemaFetchesTest {

    private static final Schema LONG = Schema.create(Schema.Type.LONG);

    private final Map<Object, Schema> registry = new HashMap<>();
    private int requests;
    private long nowMs;

    private final SchemaFetches fetches = new SchemaFetches(
            (topic, name) -> {
                requests++;
                if (!registry.containsKey(name)) {
                    throw new BadRecordException(topic, "unknown");
                }
                return registry.get(name);
            },
            () -> nowMs);

    @Test
    void a_schema_is_found_right_after_a_stray_record_has_named_it() {
        miss(1);
        registry.put(7, LONG);

        assertThat(fetches.fetch("t", 7)).isEqualTo(LONG);
    }

    @Test
    void many_records_of_a_missing_schema_make_few_requests() {
        miss(100);

        assertThat(requests).isEqualTo(SchemaFetches.MISSES_UNLIMITED);
    }

    @Test
    void a_schema_that_many_records_have_missed_is_found_a_moment_later() {
        miss(100);
        registry.put(7, LONG);
        nowMs += SchemaFetches.MISS_KEPT_MS;

        assertThat(fetches.fetch("t", 7)).isEqualTo(LONG);
    }

    private void miss(int records) {
        for (int i = 0; i < records; i++) {
            assertThatThrownBy(() -> fetches.fetch("t", 7)).isInstanceOf(BadRecordException.class);
        }
    }
}
