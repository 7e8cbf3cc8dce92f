package dev.millrace.streams.state.table;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.Uuid;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangelogExtentTest {

    private static final Checkpoint AT_100 = new Checkpoint("plain", new Uuid(0, 1), 100, 0, new byte[0]);

    @ParameterizedTest
    @CsvSource({"0,500,999,false", "100,100,5000,false", "101,101,5000,true"})
    void continues_a_checkpoint_if_no_change_can_be_missing(long start, long end, long nowMs, boolean transactional) {
        assertThat(new ChangelogExtent(AT_100.topicId(), start, end, 1000, transactional)
                        .conflictWith(AT_100, "plain", nowMs))
                .isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "other,1,0,100,0,type",
        "plain,2,0,100,0,created again",
        "plain,1,0,99,0,ends before",
        "plain,1,101,200,0,starts after",
        "plain,1,0,101,1000,delete.retention.ms"
    })
    void names_the_reason_for_a_rebuild(String layout, long topic, long start, long end, long nowMs, String reason) {
        assertThat(new ChangelogExtent(new Uuid(0, topic), start, end, 1000, false).conflictWith(AT_100, layout, nowMs))
                .contains(reason);
    }
}
