package dev.millrace.connector.social.source.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connector.social.source.feed.Message;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LineSplitterTest {

    @Test
    void joins_characters_across_chunks_and_truncates_long_lines() {
        var splitter = new LineSplitter(6);
        List<Message> lines = new ArrayList<>();

        for (byte next : "é🙂\r\n1234567\n\r\nrest".getBytes(StandardCharsets.UTF_8)) {
            splitter.split(ByteBuffer.wrap(new byte[] {next}), lines::add);
        }

        assertThat(lines)
                .containsExactly(new Message("é🙂", false), new Message("123456", true), new Message("", false));
    }
}
