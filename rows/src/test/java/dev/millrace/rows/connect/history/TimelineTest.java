package dev.millrace.rows.connect.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A change is its time and a letter for its row, such as 3a. A delete has -, and a row without a key has +. */
class TimelineTest {
    private static final long NOW = 99;

    private final List<Version<Character>> table = new ArrayList<>();

    private void apply(Timeline.Times times, boolean renews, String changes) {
        // A target stores only the reported edits.
        Map<Version<Character>, Version<Character>> stored = new LinkedHashMap<>();
        var timeline = new Timeline<Character>(
                new Timeline.Rules(times, renews, NOW),
                edited -> stored.compute(edited, (same, old) -> edited.isRemoved() ? null : copy(edited)));
        for (Version<Character> version : table) {
            version.to = renews && version.to == Version.OPEN ? Version.UNCONFIRMED : version.to;
            stored.put(version, copy(version));
            timeline.add(version);
        }
        for (String text : changes.split(" ", -1)) {
            char row = text.charAt(text.length() - 1);
            var change = new Version<>(
                    row,
                    Long.parseLong(text.substring(0, text.length() - 1)),
                    Version.OPEN,
                    row == '-' ? Version.DELETE : row == '+' ? Version.KEYLESS : row);
            stored.put(change, copy(change));
            timeline.apply(change);
        }
        table.clear();
        table.addAll(stored.values());
        table.forEach(version -> version.to = version.to == Version.UNCONFIRMED ? NOW : version.to);
    }

    private static Version<Character> copy(Version<Character> version) {
        return new Version<>(version.place(), version.from, version.to, version.hash);
    }

    private String periods() {
        return table.stream()
                .map(version -> "" + version.from + version.place() + (version.to == Version.OPEN ? "" : version.to))
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "OF_SOURCE, 1a 2b 3- 5b, 1a2 2b3 5b",
        "OF_SOURCE, 1a 2a 3- 4-, 1a3",
        "OF_SOURCE, 1a 2b 2c 3- 3c 4d 4c, 1a2 2c",
        "OF_SOURCE, 1a 1-, ''",
        "OF_SOURCE, 5a 3b 4- 4c, 5a6 6b7 7c",
        "OF_SOURCE, 1+ 1+ 5- 7- 7+, 1+5 2+",
        "OF_RECORDS, 1a 1b 1a, 1a2 2b3 3a",
        "OF_INPUT, 1a 5b 1-, 1a5 5b99"
    })
    void changes_become_periods_however_they_are_divided(Timeline.Times times, String changes, String expected) {
        apply(times, false, changes);
        assertThat(periods()).isEqualTo(expected);

        table.clear();
        Stream.of(changes.split(" ", -1)).forEach(change -> apply(times, false, change));
        assertThat(periods()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "OF_SOURCE, 1a, 5a 6b, 1a6 6b",
        "OF_SOURCE, 1a, 5b, 1a5 5b",
        "OF_SOURCE, 1+ 2+, 5+, 1+ 2+99",
        "OF_SOURCE, 1+, 5+ 5+ 5+, 1+ 5+ 6+",
        "OF_SOURCE, 1+ 3- 500000+, 1+ 3- 500000+, 1+3 500000+",
        "OF_SOURCE, 1+ 1+ 5-, 1+ 1+ 5-, 1+5 2+",
        "OF_RECORDS, 1a 2b, 1a 2b, 1a2 2b",
        "OF_INPUT, 1a, 1a, 1a",
        "OF_INPUT, 1a, 2b, 1a99 99b"
    })
    void a_new_topic_adds_only_its_differences(Timeline.Times times, String before, String again, String expected) {
        apply(times, false, before);
        apply(times, true, again);
        assertThat(periods()).isEqualTo(expected);
    }

    @Test
    void each_time_has_the_last_row_of_its_transaction_and_a_second_reading_changes_nothing() {
        for (int seed = 0; seed < 2_000; seed++) {
            var random = new Random(seed);
            Map<Long, Character> committed = new TreeMap<>();
            List<String> changes = new ArrayList<>();
            for (long time = 1; changes.size() < 12; time += random.nextInt(2)) {
                committed.put(time, "ab-".charAt(random.nextInt(3)));
                changes.add("" + time + committed.get(time));
            }
            String log = String.join(" ", changes);
            table.clear();
            apply(Timeline.Times.OF_SOURCE, false, log);
            committed.forEach((time, row) -> assertThat(table.stream()
                            .filter(version -> version.from <= time && time < version.to)
                            .map(Version::place))
                    .as(log)
                    .isEqualTo(row == '-' ? List.of() : List.of(row)));

            String once = periods();
            apply(Timeline.Times.OF_SOURCE, true, log);
            assertThat(periods()).as(log).isEqualTo(once);
        }
    }
}
