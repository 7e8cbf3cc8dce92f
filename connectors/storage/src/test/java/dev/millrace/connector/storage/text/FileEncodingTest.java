package dev.millrace.connector.storage.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;

class FileEncodingTest {

    private static FileEncoding of(String text, Charset written, Charset configured) {
        return FileEncoding.of(text.getBytes(written), configured);
    }

    @Test
    void begins_after_every_byte_order_mark() {
        assertThat(of("id\n", UTF_8, UTF_8)).isEqualTo(new FileEncoding(UTF_8, 0));
        assertThat(of("\uFEFF\uFEFFid\n", UTF_8, UTF_8)).isEqualTo(new FileEncoding(UTF_8, 6));
        assertThat(of("\uFEFF\uFEFFid\n", UTF_16LE, UTF_8)).isEqualTo(new FileEncoding(UTF_16LE, 4));
        assertThat(of("\uFEFFid\n", UTF_16BE, UTF_8)).isEqualTo(new FileEncoding(UTF_16BE, 2));
    }

    @Test
    void believes_a_mark_more_than_the_setting() {
        assertThat(of("\uFEFFid\n", UTF_8, ISO_8859_1)).isEqualTo(new FileEncoding(UTF_8, 3));
        assertThat(of("\uFEFFid\n", UTF_16LE, UTF_16BE)).isEqualTo(new FileEncoding(UTF_16LE, 2));
    }

    @Test
    void knows_utf_16_without_a_mark_by_its_zeros() {
        assertThat(of("id\n", UTF_16LE, UTF_8)).isEqualTo(new FileEncoding(UTF_16LE, 0));
        assertThat(of("id\n", UTF_16LE, UTF_16)).isEqualTo(new FileEncoding(UTF_16LE, 0));
        assertThat(of("id\n", UTF_16BE, ISO_8859_1)).isEqualTo(new FileEncoding(UTF_16BE, 0));
        assertThat(of("\u0438\u0434\n", UTF_16BE, UTF_16)).isEqualTo(new FileEncoding(UTF_16BE, 0));
    }

    @Test
    void refuses_utf_32() {
        assertThatThrownBy(() -> of("\uFEFFid\n", Charset.forName("UTF-32LE"), UTF_8))
                .hasMessageContaining("UTF-32; convert it");
    }
}
