package dev.millrace.streams.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.StreamsBuilder;
import dev.millrace.streams.config.Settings;
import dev.millrace.streams.disk.MemoryBudget;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.process.Counters;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostingTest {
    private static final long MIB = 1 << 20;

    private final Hosting hosting = new Hosting(new MemoryBudget(64 * MIB, Long.MAX_VALUE), "first");

    @TempDir
    Path stateDir;

    private Engine engine(String application, String processId, Map<String, ?> further) {
        Map<String, Object> config = new HashMap<>(further);
        config.putAll(Map.of(
                "application.id", application, "bootstrap.servers", "127.0.0.1:1", "state.dir", stateDir.toString()));
        Settings settings = Settings.parse(config);
        var builder = new StreamsBuilder();
        builder.stream("in").to("out");
        var frontEnd = new DslFrontEnd(
                settings, new InternalTopics(application, builder.build().plan()));
        try (var clock = TickingClock.start(application)) {
            return new Engine(settings, frontEnd, processId, new Counters(), clock, () -> false, hosting);
        }
    }

    @Test
    void the_share_of_an_application_follows_the_threads_of_the_others() {
        MemoryBudget sales = engine("sales", "p", Map.of()).state.budget();
        MemoryBudget fraud = engine("fraud", "p", Map.of()).state.budget();
        MemoryBudget.Share thread = sales.open(1);
        MemoryBudget.Share other = fraud.open(1);

        other.allowance(30 * MIB);
        assertThat(thread.allowance(MIB)).isEqualTo(16 * MIB);
        assertThat(sales.rowBytesPerThread()).isEqualTo(16 * MIB);

        other.close();
        assertThat(thread.allowance(MIB)).isEqualTo(32 * MIB);
        assertThat(sales.rowBytesPerThread()).isEqualTo(32 * MIB);
    }

    @Test
    void an_application_with_its_own_setting_has_its_own_memory() {
        Engine own = engine("sales", "p", Map.of("state.memory.max.bytes", 2 * MIB));

        assertThat(own.state.budget().rowBytesPerThread()).isEqualTo(MIB);
    }

    @Test
    void the_clients_of_a_successor_in_another_process_have_the_same_names() {
        assertThat(engine("sales", "p", Map.of()).clients.clientId("1"))
                .isEqualTo(engine("sales", "q", Map.of()).clients.clientId("1"))
                .isEqualTo("sales-first-1");
    }
}
