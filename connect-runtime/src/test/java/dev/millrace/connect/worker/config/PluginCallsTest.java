package dev.millrace.connect.worker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connect.plugin.Plugin;
import dev.millrace.connect.plugin.Plugins;
import dev.millrace.testing.Patience;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PluginCallsTest {

    private static final Plugins PLUGINS =
            Plugins.discover(List.of(), "service_load", PluginCallsTest.class.getClassLoader());
    private static final Plugin HANGING = PLUGINS.findAny("JsonConverter");
    private static final Plugin OTHER = PLUGINS.findAny("StringConverter");

    private final CompletableFuture<String> answer = new CompletableFuture<>();
    private final CallPermits callers = new CallPermits(1, Duration.ZERO);
    private final PluginCalls impatient =
            new PluginCalls(new PluginCalls.Limits(Duration.ofMillis(1), 2, Duration.ZERO), callers);
    private final PluginCalls patient =
            new PluginCalls(new PluginCalls.Limits(Patience.LIMIT, 1, Patience.LIMIT), callers);

    @AfterEach
    void release() {
        answer.complete("late");
    }

    private int statusOf(Plugin plugin, String host) {
        try {
            impatient.call(plugin, "validate", Map.of("host", host), answer::join);
            return 200;
        } catch (RequestRefusedException e) {
            return e.status();
        }
    }

    @Test
    void a_late_call_names_the_plugin_the_method_and_the_setting() {
        assertThatThrownBy(() -> impatient.call(HANGING, "validate", Map.of(), answer::join))
                .hasMessageContainingAll("JsonConverter", "validate()", "plugin.call.timeout.ms");
    }

    @Test
    void a_repeated_request_takes_no_further_thread() {
        assertThat(Stream.of("a", "a", "a", "b").map(host -> statusOf(HANGING, host)))
                .containsExactly(500, 503, 503, 500);
    }

    @Test
    void only_the_plugin_that_holds_all_its_threads_is_refused_until_it_returns() {
        assertThat(Stream.of("a", "b", "c").map(host -> statusOf(HANGING, host)))
                .containsExactly(500, 500, 503);
        assertThat(statusOf(OTHER, "a")).isEqualTo(500);

        answer.complete("late");

        Awaitility.await().until(() -> statusOf(HANGING, "a") != 503);
    }

    @Test
    void a_caller_beyond_the_limit_is_refused_and_keeps_no_permit() throws InterruptedException {
        callers.acquire();
        assertThatThrownBy(() -> patient.call(OTHER, "config", Map.of(), () -> 1))
                .hasMessageContaining("Too many");

        callers.release();

        assertThat(patient.<Integer>call(OTHER, "config", Map.of(), () -> 1)).isEqualTo(1);
    }

    @Test
    void a_nested_call_needs_no_permit() {
        String result =
                patient.call(OTHER, "validate", Map.of(), () -> patient.call(OTHER, "config", Map.of(), () -> "inner"));

        assertThat(result).isEqualTo("inner");
    }

    @Test
    void an_error_becomes_a_refusal() {
        assertThatThrownBy(() -> patient.call(OTHER, "config", Map.of(), () -> {
                    throw new StackOverflowError();
                }))
                .isInstanceOf(RequestRefusedException.class)
                .hasMessageContaining("config(): java.lang.StackOverflowError");
    }
}
