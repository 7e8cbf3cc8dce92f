package dev.millrace.connect.deploy.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.deploy.Change;
import dev.millrace.connect.plan.TargetState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HistoryTest {
    private final Map<String, byte[]> topic = new HashMap<>();

    private History read() {
        return new History(topic, (key, value) -> topic.compute(key, (same, old) -> value));
    }

    @Test
    void keeps_the_newest_revisions_under_a_bounded_number_of_keys() {
        for (int i = 0; i < 45; i++) {
            read().add(
                            "a",
                            new Revision(
                                    read().nextRevision("a"),
                                    i,
                                    Change.Action.UPDATE,
                                    null,
                                    TargetState.RUNNING,
                                    Map.of(),
                                    List.of()));
        }
        assertThat(topic).hasSize(History.SLOTS);
        assertThat(read().revisions("a"))
                .extracting(Revision::number)
                .isSorted()
                .startsWith(26)
                .endsWith(45);
    }

    @Test
    void forgets_only_the_named_offsets() {
        read().addOffsets("a", List.of(), 0);
        read().addOffsets("a", List.of(), 0);
        read().removeOffsets("a", 2);
        read().removeOffsets("a", 1 + History.SLOTS);
        assertThat(read().offsets("a")).extracting(SavedOffsets::number).containsExactly(1);
    }
}
