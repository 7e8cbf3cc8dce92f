package dev.millrace.server.logging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.plugin.ContextClassLoader;
import dev.millrace.connect.plugin.ExitGuardClassLoader;
import dev.millrace.rows.contract.problem.Code;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;

class QuietPluginsTest {
    @Test
    void drops_only_the_warnings_within_calls_of_plugins() throws IOException {
        try (var loader = new ExitGuardClassLoader(null, List.of(), getClass().getClassLoader())) {
            try (var quiet = new QuietPlugins(line -> {})) {
                assertThat(isLogged(Level.WARNING, loader)).isFalse();
                assertThat(isLogged(Level.SEVERE, loader)).isTrue();
                assertThat(isLogged(Level.WARNING, loader.getParent())).isTrue();
            }
            assertThat(isLogged(Level.WARNING, loader)).isTrue();
        }
    }

    @Test
    void shows_at_once_why_a_plugin_waits() {
        List<String> lines = new ArrayList<>();
        try (var quiet = new QuietPlugins(lines::add)) {
            Code.LEFT_OUT.warn("an index is left out");
            Code.UNREACHABLE.warn("the file is locked");
        }
        Code.UNREACHABLE.warn("the file is locked again");

        assertThat(lines).containsExactly("the file is locked");
    }

    private static boolean isLogged(Level level, ClassLoader caller) {
        try (var ignored = ContextClassLoader.use(caller)) {
            return new RoutineLines().isLoggable(new LogRecord(level, "a line"));
        }
    }
}
