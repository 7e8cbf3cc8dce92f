package dev.millrace.connect.mirror;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connect.plugin.Ends;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.end.EndDraft;
import dev.millrace.rows.contract.end.EndType;
import dev.millrace.rows.contract.end.SourceEnd;
import dev.millrace.rows.contract.end.Topics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.junit.jupiter.api.Test;

class MirrorSettingsTest {

    @Test
    void refuses_a_copy_of_a_plugin_from_before_the_contract() {
        var end = new SourceEnd(new EndType("db", List.of(), Set.of()), "Db", Map.of(Mirror.ENABLE, "mirror")) {
            @Override
            public void configure(EndDraft draft) {}

            @Override
            public List<Topics> topics(Map<String, String> config) {
                return List.of();
            }
        };

        assertThatThrownBy(() -> MirrorSettings.requireContract(end, new PlainTask(), "/plugins/db"))
                .hasMessage("The plugin in /plugins/db is too old for a mirror: remove it");
    }

    @Test
    void takes_a_plugin_that_declares_no_end() {
        assertThatNoException()
                .isThrownBy(() -> MirrorSettings.requireContract(Ends.NONE.source(Map.of()), new PlainTask(), ""));
    }

    private static final class PlainTask extends SourceTask {
        @Override
        public void start(Map<String, String> settings) {}

        @Override
        public List<SourceRecord> poll() {
            return List.of();
        }

        @Override
        public void stop() {}

        @Override
        public String version() {
            return "1";
        }
    }
}
