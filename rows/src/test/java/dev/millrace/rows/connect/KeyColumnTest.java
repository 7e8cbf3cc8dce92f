package dev.millrace.rows.connect;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.storage.SimpleHeaderConverter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyColumnTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "id",
                "größe",
                "order id",
                "007",
                "1.50",
                "-1",
                "true",
                "null",
                "null ",
                " a",
                "2024-03-01",
                "[a]",
                "{}",
                "\"a\"",
                "\"",
                "a:b,c\\"
            })
    void a_name_survives_the_default_header_converter(String name) {
        SimpleHeaderConverter converter = new SimpleHeaderConverter();
        Header header = KeyColumn.header(name);
        byte[] bytes = converter.fromConnectHeader("orders", header.key(), header.schema(), header.value());
        SinkRecord record = new SinkRecord("orders", 0, null, null, null, null, 0);
        record.headers().add(header.key(), converter.toConnectHeader("orders", header.key(), bytes));
        assertThat(KeyColumn.of(record)).isEqualTo(name);
    }
}
