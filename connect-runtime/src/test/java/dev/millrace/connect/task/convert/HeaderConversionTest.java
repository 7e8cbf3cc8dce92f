package dev.millrace.connect.task.convert;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.storage.SimpleHeaderConverter;
import org.junit.jupiter.api.Test;

class HeaderConversionTest {

    private static final List<String> TEXTS =
            List.of("id", "", "007", "null", "a \"b\" \\", "\"7\"", "Größe", "[1,2]", "2026-01-01");

    @Test
    void repeated_texts_convert_as_the_converter_has_them() {
        var converter = new SimpleHeaderConverter();
        var conversion = new HeaderConversion(converter);
        var random = new Random(1);
        for (int round = 0; round < 300; round++) {
            var sent = new SourceRecord(null, null, "t", null, null);
            var consumed = new ConsumerRecord<byte[], byte[]>("t", 0, round, null, null);
            var expected = new ConnectHeaders();
            for (int left = random.nextInt(7); left > 0; left--) {
                String name = "h" + random.nextInt(3);
                String text = random.nextInt(10) == 0 ? null : TEXTS.get(random.nextInt(TEXTS.size()));
                byte[] bytes = converter.fromConnectHeader("t", name, null, text);
                sent.headers().addString(name, text);
                consumed.headers().add(name, bytes);
                expected.add(name, converter.toConnectHeader("t", name, bytes));
            }

            assertThat(conversion.toBroker(sent)).containsExactlyElementsOf(consumed.headers());
            assertThat(conversion.fromBroker(consumed)).containsExactlyElementsOf(expected);
        }
    }
}
