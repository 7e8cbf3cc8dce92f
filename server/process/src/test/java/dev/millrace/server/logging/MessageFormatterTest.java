package dev.millrace.server.logging;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MessageFormatterTest {

    @Test
    void shows_each_warning_once() {
        var formatter = new MessageFormatter();

        assertThat(Stream.of("a is text", "b is text", "a is text")
                        .map(message -> formatter.format(new LogRecord(Level.WARNING, message)))
                        .map(String::strip))
                .containsExactly("warning: a is text", "warning: b is text", "");
    }
}
