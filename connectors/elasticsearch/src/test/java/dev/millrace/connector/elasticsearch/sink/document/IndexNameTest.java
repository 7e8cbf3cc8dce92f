package dev.millrace.connector.elasticsearch.sink.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.support.BadRowException;
import java.util.Map;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;

class IndexNameTest {

    private final SinkRecord record = new SinkRecord(
            "Orders",
            0,
            null,
            null,
            null,
            Map.of("country", "DE", "user", Map.of("id", 7)),
            0,
            1_700_000_000_000L,
            TimestampType.CREATE_TIME);

    private String name(String format) throws BadRowException {
        return new IndexName(format, Map.of()).of(record);
    }

    @Test
    void has_topic_time_and_fields_in_lower_case() throws BadRowException {
        assertThat(name("Shop-${topic}-${timestamp:yyyy.MM}-${field:country}-${field:user.id}"))
                .isEqualTo("shop-orders-2023.11-de-7");
    }

    @Test
    void needs_the_fields_that_it_names() {
        assertThatThrownBy(() -> name("${field:city}")).hasMessageContaining("field 'city' is missing");
    }

    @Test
    void refuses_other_placeholders() {
        assertThatThrownBy(() -> name("${tpoic}")).hasMessageContaining("${tpoic} is unknown");
        assertThatThrownBy(() -> name("a${topic")).hasMessageContaining("not closed");
    }
}
