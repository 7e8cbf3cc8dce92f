package dev.millrace.console.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.streams.process.count.DroppedRecords.Position;
import dev.millrace.streams.process.count.DroppedRecords.Reason;
import dev.millrace.streams.process.count.DroppedRecords.Sample;
import dev.millrace.streams.process.count.DroppedRecords.Tally;
import java.util.List;
import org.junit.jupiter.api.Test;

class JobDetailsTest {

    @Test
    void keeps_only_the_count_the_time_and_the_place_of_dropped_records() {
        var place = new Position("orders", 0, 17);
        var tally = new Tally("join", Reason.LATE, 3, List.of(new Sample("ada", "salary", 5, place)));

        assertThat(new JobDetails("job", List.of(), null, List.of(), List.of(tally))
                        .withoutRecords()
                        .dropped())
                .containsExactly(new Tally("join", Reason.LATE, 3, List.of(new Sample(null, null, 5, place))));
    }
}
