package dev.millrace.server.logging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.secret.KnownSecrets;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;

class PlainFormatterTest {

    @Test
    void secrets_are_hidden_in_messages_and_stack_traces() {
        KnownSecrets.OF_PROCESS.add(KnownSecrets.Use.RUNNING, List.of("tiger-lily"));
        var record = new LogRecord(Level.INFO, "login with tiger-lily");
        record.setThrown(new IllegalStateException("refused tiger-lily"));

        assertThat(new PlainFormatter().format(record)).contains("login with [hidden]", "refused [hidden]");
    }
}
